package org.quorate.simulate.schedule;

import java.math.BigInteger;

/// Sorts names as in the scheduler's list of nodes: digits count as numbers, and case is ignored.
///
/// Source: lib/pengine/unpack.c (`pe_create_node`), lib/common/strings.c (`pcmk__numeric_strcasecmp`)
public final class NodeNameOrder {

    private NodeNameOrder() {
    }

    public static int compare(String one, String other) {
        int i = 0;
        int j = 0;
        while (i < one.length() && j < other.length()) {
            int iEnd = digits(one, i);
            int jEnd = digits(other, j);
            int order = iEnd > i && jEnd > j ? numbers(one.substring(i, iEnd), other.substring(j, jEnd))
                    : Character.compare(Character.toLowerCase(one.charAt(i)), Character.toLowerCase(other.charAt(j)));
            if (order != 0) {
                return order;
            }
            boolean isNumber = iEnd > i && jEnd > j;
            i = isNumber ? iEnd : i + 1;
            j = isNumber ? jEnd : j + 1;
        }
        return Boolean.compare(i < one.length(), j < other.length());
    }

    private static int digits(String text, int from) {
        int end = from;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end;
    }

    /// 7 comes before 07
    private static int numbers(String one, String other) {
        int order = new BigInteger(one).compareTo(new BigInteger(other));
        return order != 0 ? order : Integer.compare(one.length(), other.length());
    }
}

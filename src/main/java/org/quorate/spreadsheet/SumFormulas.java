package org.quorate.spreadsheet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Recognises the formulas of one sheet that sum up their own column, or that continue such a sum.
final class SumFormulas {

    private static final int LONGEST_FORMULA = 8192;
    private static final Pattern TEXT_OR_OTHER_SHEET = Pattern.compile("\"[^\"]*\"|(?:'[^']*')?![A-Z\\d:]+");
    private static final Pattern REFERENCE = Pattern.compile("\\b([A-Z]{1,3})\\d{1,7}\\b(?![(!\\[])");
    private static final Pattern AGGREGATE = Pattern.compile("\\b(?:SUM|COUNT|AVERAGE|SUBTOTAL|AGGREGATE)[A-Z]*\\(");
    /// The total row of a formatted table.
    private static final Pattern OF_TABLE_COLUMN = Pattern.compile("(?:SUM\\(|SUBTOTAL\\(\\d+,)[^\\[(]*\\[[^@#\\[\\]]+]\\)");

    private final Set<String> sums = new HashSet<>();
    private final Map<String, Boolean> shared = new HashMap<>();

    /// @param formula  empty in the cells into which a shared formula was filled
    /// @param sharedId empty if the formula is not shared
    boolean isSum(String formula, String sharedId, String address) {
        boolean isSum = formula.isEmpty() ? shared.getOrDefault(sharedId, false)
                : formula.length() <= LONGEST_FORMULA && addsUp(formula, address.replaceAll("\\d", ""));
        if (!sharedId.isEmpty()) {
            shared.putIfAbsent(sharedId, isSum);
        }
        if (isSum) {
            sums.add(address);
        }
        return isSum;
    }

    private boolean addsUp(String formula, String column) {
        String local = TEXT_OR_OTHER_SHEET.matcher(formula.toUpperCase(Locale.ROOT).replace("$", "")).replaceAll("!");
        List<MatchResult> references = REFERENCE.matcher(local).results().toList();
        List<String> own = references.stream().filter(each -> each.group(1).equals(column)).map(MatchResult::group).distinct().toList();
        boolean isRunningNumber = local.contains("+1");
        if (own.isEmpty() || isRunningNumber) {
            return OF_TABLE_COLUMN.matcher(local).matches();
        }
        boolean hasOnlyOwn = references.stream().allMatch(each -> each.group(1).equals(column));
        boolean addsCells = hasOnlyOwn && own.size() > 1 && local.contains("+") && !local.contains("IF(");
        return addsCells || hasOnlyOwn && sums.containsAll(own) || AGGREGATE.matcher(local).find();
    }
}

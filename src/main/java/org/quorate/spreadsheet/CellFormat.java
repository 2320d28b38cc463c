package org.quorate.spreadsheet;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Shows values as a format code of a workbook does (ECMA-376, part 1, 18.8.31), with English separators.
///
/// fastexcel applies no formats, and Apache POI shows codes such as `"Rack "General` wrongly. So this class divides the code, and
/// [DecimalFormat] writes the digits.
final class CellFormat {

    private static final int LONGEST_CODE = 255;
    private static final int LARGEST_EXPONENT = 30;
    private static final Pattern TOKEN = Pattern.compile("(?s)\"[^\"]*\"|[\\\\_*].|\\[[^\\]]*]|(?i:General|[KMGT]i?B|E[+-])|.");
    private static final Pattern CONDITION = Pattern.compile("\\[([<>=]{1,2})(-?\\d+(?:\\.\\d+)?)]");
    private static final Pattern DATE = Pattern.compile("(?i)[dmyhs]|\\[[hms]+]");

    static final CellFormat GENERAL = new CellFormat("General");

    private final List<Section> sections = new ArrayList<>();

    CellFormat(String code) {
        List<String> tokens = new ArrayList<>();
        String usable = code.isEmpty() || code.length() > LONGEST_CODE ? "General" : code;
        for (String token : TOKEN.matcher(usable + ";").results().map(MatchResult::group).toList()) {
            if (token.equals(";")) {
                sections.add(new Section(List.copyOf(tokens)));
                tokens.clear();
            } else {
                tokens.add(token.equalsIgnoreCase("General") ? "General" : token);
            }
        }
        if (sections.isEmpty()) {
            sections.add(new Section(List.of("General")));
        }
    }

    static String plain(BigDecimal number) {
        return Math.abs(number.scale()) > LARGEST_EXPONENT ? number.toString() : number.toPlainString();
    }

    String shown(String text) {
        Section last = sections.getLast();
        return sections.size() > 3 || last.tokens().contains("@") ? last.around(text) : text;
    }

    /// Without conditions, the sections are for positive numbers, negative numbers and zero.
    Section sectionFor(BigDecimal number) {
        if (sections.getFirst().condition().isPresent()) {
            return sections.stream().filter(section -> section.accepts(number)).findFirst().orElse(GENERAL.sections.getFirst());
        }
        boolean hasOwnZero = number.signum() == 0 && sections.size() > 2 && !sections.get(2).tokens().contains("@");
        return sections.get(hasOwnZero ? 2 : 0);
    }

    /// The part of a format between semicolons.
    record Section(List<String> tokens) {

        boolean isDate() {
            return tokens.stream().anyMatch(DATE.asMatchPredicate());
        }

        /// A fraction or a power of ten: what a spreadsheet makes of the labels `1/2` and `1E3`.
        boolean isConverted() {
            return tokens.contains("/") && tokens.contains("?") || tokens.stream().anyMatch(token -> token.matches("(?i)E[+-]"));
        }

        /// The power of ten by which the shown number differs from the stored one. A comma after the digits divides by 1000.
        int shift() {
            long commas = tokens.subList(lastDigit() + 1, tokens.size()).stream().takeWhile(","::equals).count();
            return (tokens.contains("%") ? 2 : 0) - 3 * (int) commas;
        }

        String shown(BigDecimal number) {
            if (lastDigit() < 0 || Math.abs(number.scale()) > LARGEST_EXPONENT) {
                return lastDigit() < 0 ? around(plain(number)) : plain(number);
            }
            int first = Math.min(indexOf(tokens, Section::isDigit), indexOf(tokens, "."::equals));
            List<String> places = tokens.subList(first, lastDigit() + 1);
            StringBuilder text = new StringBuilder(digits(number.abs().movePointRight(shift()), places));
            // A text between the digits, as in 00-00, counts its place from the right.
            int at = text.length();
            for (String token : places.reversed()) {
                if (isDigit(token) || token.equals(".")) {
                    at = Math.max(0, at - 1);
                } else {
                    text.insert(at, literal(token));
                }
            }
            String suffix = literals(tokens.subList(lastDigit() + 1, tokens.size()).stream().dropWhile("."::equals).toList());
            return (number.signum() < 0 ? "-" : "") + literals(tokens.subList(0, first)) + text + suffix;
        }

        private static String digits(BigDecimal number, List<String> places) {
            List<String> whole = places.subList(0, indexOf(places, "."::equals));
            List<String> decimals = places.subList(whole.size(), places.size());
            DecimalFormat format = new DecimalFormat(whole.contains(",") ? "#,###" : "#", DecimalFormatSymbols.getInstance(Locale.ROOT));
            format.setRoundingMode(RoundingMode.HALF_UP);
            format.setMinimumIntegerDigits(Collections.frequency(whole, "0"));
            format.setMaximumFractionDigits((int) decimals.stream().filter(Section::isDigit).count());
            format.setMinimumFractionDigits(Collections.frequency(decimals, "0"));
            return number.signum() == 0 && !places.contains("0") ? "" : format.format(number);
        }

        /// The size of the list if no token matches.
        private static int indexOf(List<String> tokens, Predicate<String> wanted) {
            return (int) tokens.stream().takeWhile(wanted.negate()).count();
        }

        private String around(String value) {
            return tokens.stream().map(token -> token.equals("@") || token.equals("General") ? value : literal(token))
                    .collect(Collectors.joining());
        }

        private static String literals(List<String> tokens) {
            return tokens.stream().map(Section::literal).collect(Collectors.joining());
        }

        /// Padding, colours and conditions show no text. `[$€-407]` is a currency.
        private static String literal(String token) {
            return switch (token.charAt(0)) {
                case '"' -> token.replace("\"", "");
                case '\\' -> token.substring(1);
                case '[' -> token.startsWith("[$") ? token.substring(2).replaceFirst("(?s)[-\\]].*", "") : "";
                case '_', '*', ',', '?' -> "";
                default -> token;
            };
        }

        /// -1 if the section has no place for a digit.
        private int lastDigit() {
            int last = Math.max(tokens.lastIndexOf("0"), tokens.lastIndexOf("#"));
            return Math.max(last, tokens.lastIndexOf("?"));
        }

        private static boolean isDigit(String token) {
            return token.equals("0") || token.equals("#") || token.equals("?");
        }

        private Optional<Matcher> condition() {
            return tokens.stream().map(CONDITION::matcher).filter(Matcher::matches).findFirst();
        }

        private boolean accepts(BigDecimal number) {
            return condition().map(condition -> {
                int order = number.compareTo(new BigDecimal(condition.group(2)));
                return condition.group(1).contains(order == 0 ? "=" : order < 0 ? "<" : ">");
            }).orElse(true);
        }
    }
}

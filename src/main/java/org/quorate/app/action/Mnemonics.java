package org.quorate.app.action;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Chooses the underlined letters of one menu. No two entries get the same letter.
final class Mnemonics {

    private final List<List<Character>> candidates = new ArrayList<>();
    private final Map<Character, Integer> owners = new HashMap<>();

    /// @param isFree whether a letter can be used, because Alt with that letter runs no command
    Mnemonics(List<String> texts, Predicate<Character> isFree) {
        for (String text : texts) {
            candidates.add(letters(text).stream().filter(isFree).toList());
        }
        for (int entry = 0; entry < texts.size(); entry++) {
            assign(entry, new HashSet<>());
        }
    }

    /// Returns the text of an entry with an underscore before its letter. JavaFX needs the earlier underscores doubled, and shows the rest
    /// of the text as it is.
    String marked(int entry, String text) {
        int at = letter(entry).map(letter -> position(text, letter)).orElse(-1);
        return at < 0 ? text.replace("_", "__") : text.substring(0, at).replace("_", "__") + "_" + text.substring(at);
    }

    private Optional<Character> letter(int entry) {
        return owners.entrySet().stream().filter(owner -> owner.getValue() == entry).map(Map.Entry::getKey).findFirst();
    }

    /// Takes a free letter, or else the letter of an earlier entry that can move to another.
    private boolean assign(int entry, Set<Character> visited) {
        for (char letter : candidates.get(entry)) {
            if (owners.putIfAbsent(letter, entry) == null) {
                return true;
            }
        }
        for (char letter : candidates.get(entry)) {
            Integer owner = owners.get(letter);
            if (owner != null && visited.add(letter) && assign(owner, visited)) {
                owners.put(letter, entry);
                return true;
            }
        }
        return false;
    }

    /// Returns the initials of the words, and then the other letters and digits, in upper case.
    private static Set<Character> letters(String text) {
        Set<Character> initials = new LinkedHashSet<>();
        Set<Character> others = new LinkedHashSet<>();
        for (int i = 0; i < text.length(); i++) {
            if (Character.isLetterOrDigit(text.charAt(i))) {
                (isInitial(text, i) ? initials : others).add(Character.toUpperCase(text.charAt(i)));
            }
        }
        initials.addAll(others);
        return initials;
    }

    /// Prefers the start of a word.
    private static int position(String text, char letter) {
        int first = -1;
        for (int i = 0; i < text.length(); i++) {
            if (Character.toUpperCase(text.charAt(i)) == letter) {
                if (isInitial(text, i)) {
                    return i;
                }
                first = first < 0 ? i : first;
            }
        }
        return first;
    }

    private static boolean isInitial(String text, int index) {
        return index == 0 || text.charAt(index - 1) == ' ';
    }
}

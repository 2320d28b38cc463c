package org.quorate.text;

/// Adapts a sentence to its place in a longer text.
public final class Sentence {

    private Sentence() {
    }

    /// Starts a text with a capital letter.
    public static String capitalised(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /// Removes the closing full stop, for a title or a clause.
    public static String withoutStop(String sentence) {
        return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    }
}

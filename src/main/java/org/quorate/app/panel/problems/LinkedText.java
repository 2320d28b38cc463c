package org.quorate.app.panel.problems;

import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Names;

/// A sentence in which names of objects lead to them.
final class LinkedText extends TextFlow {

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d_][\\p{L}\\d_.:-]*[\\p{L}\\d_]|[\\p{L}\\d_]");

    /// A link cannot wrap, and has to fit into the narrowest column.
    private static final double WIDEST_NAME = 260;

    /// @param go shows an object
    LinkedText(String sentence, Names names, Consumer<ElementId> go) {
        getStyleClass().add("linked-text");
        setMinHeight(USE_PREF_SIZE);
        int end = 0;
        Matcher word = WORD.matcher(sentence);
        while (word.find()) {
            List<Element> meant = names.find(word.group());
            if (!meant.isEmpty()) {
                getChildren().addAll(text(sentence.substring(end, word.start())), link(word.group(), meant.getFirst().id(), go));
                end = word.end();
            }
        }
        getChildren().add(text(sentence.substring(end)));
    }

    static Hyperlink link(String name, ElementId id, Consumer<ElementId> go) {
        Hyperlink link = new Hyperlink(name);
        link.setMnemonicParsing(false);
        link.setMaxWidth(WIDEST_NAME);
        link.setAccessibleText("Show " + name);
        link.setOnAction(_ -> go.accept(id));
        return link;
    }

    private static Node text(String words) {
        Text text = new Text(words);
        text.getStyleClass().add("linked-words");
        return text;
    }
}

package org.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkdownTest {

    @Test
    void markupIsRemoved() {
        assertThat(Markdown.plain("**Clone:** Set `interleave` on *both* clones; see [RES-55](RES-55.md)."))
                .isEqualTo("Clone: Set interleave on both clones; see RES-55.");
    }

    @Test
    void codeKeepsItsCharacters() {
        assertThat(Markdown.plain("Run `ls *a* $1`, or use `node*` for 2 * 3 * 4 nodes."))
                .isEqualTo("Run 'ls *a* $1', or use node* for 2 * 3 * 4 nodes.");
    }

    @Test
    void onlyParagraphsAndListItemsStartALine() {
        assertThat(Markdown.plain("one\ntwo\n\nthree\n- four")).isEqualTo("one two\n\nthree\n- four");
    }
}

package org.quorate.rules;

/// One of Quorate's own rules, which passes its [RuleDeclaration] to the constructor.
public abstract class BuiltInRule implements Rule {

    private final RuleDeclaration declaration;

    protected BuiltInRule(RuleDeclaration declaration) {
        this.declaration = declaration;
    }

    protected static RuleDeclaration declare(String id) {
        return new RuleDeclaration(id);
    }

    @Override
    public final String id() {
        return declaration.id;
    }

    @Override
    public final RuleDeclaration declaration() {
        return declaration;
    }
}

package org.quorate.rules;

/// Gives the reason why the fixes of a rule are meant to change where resources can run.
///
/// The fix of any other rule, also of a custom rule, is unsafe if it makes the loss or standby of a node worse, or lets a resource run
/// where it could not. An exempt fix that is a choice stays a choice.
/// No exemption covers two writers or concentrated services.
public enum FixExemption {
    /// After a failure, a resource stays stopped where it could otherwise run twice, or without its data.
    PROTECTS_DATA,
    /// The ban or standby is left over from a manual move, from maintenance or from an agent.
    LIFTS_LEFTOVER_BAN,
    /// The finding reports the ban: a resource cannot run, cannot run where it is meant to, or cannot fail over.
    LIFTS_REPORTED_BAN,
    /// Pacemaker confuses or does not recognise a remote or guest node, so the loss of that node cannot be compared.
    REPAIRS_NODE
}

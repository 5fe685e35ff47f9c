package dsim.algorithms.bitcoin.validation;

/// A reason for nodes to reject a block.
///
/// @param rejectName the error name of Bitcoin Core
/// @param evidence what is wrong, with the relevant values
public record Reason(String rejectName, String evidence) {}

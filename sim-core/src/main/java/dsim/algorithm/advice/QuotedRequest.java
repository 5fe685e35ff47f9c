package dsim.algorithm.advice;

/// A request that a live command shows to the user if it gets no answer, because the other program may expect another
/// text.
public interface QuotedRequest {

    /// The request as it is sent, without a length in front.
    String sentText();
}

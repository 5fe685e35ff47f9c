package dsim.scenarios.registry;

/// Thrown if the algorithms of a jar cannot be used. Its message names the jar and the reason.
public final class AlgorithmLoadingException extends RuntimeException {

    private static final long serialVersionUID = 1;

    AlgorithmLoadingException(String message, Throwable cause) {
        super(message, cause);
    }

    AlgorithmLoadingException(String message) {
        super(message);
    }
}

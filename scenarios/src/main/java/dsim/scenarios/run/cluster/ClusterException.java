package dsim.scenarios.run.cluster;

/// Thrown when a cluster does not answer or cannot go on. The message is a sentence without a full stop.
public final class ClusterException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ClusterException(String message, Throwable cause) {
        super(message, cause);
    }
}

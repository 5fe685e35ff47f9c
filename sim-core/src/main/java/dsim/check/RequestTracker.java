package dsim.check;

import dsim.trace.TraceEvent;

/// Decides from the events of an algorithm's nodes what becomes of client requests. Each object follows one run.
public interface RequestTracker {

    /// A node receives a request of the workload. It is unanswered until the tracker ends it.
    default void onRequest(ClientRequest request, Requests requests) {}

    /// Receives each start, crash and observation of the algorithm's nodes.
    void on(TraceEvent event, Requests requests);

    /// The default: a request that begins [operations][Operation] is done when they are, any other on receipt.
    static RequestTracker ofOperations() {
        return new OperationRequests();
    }
}

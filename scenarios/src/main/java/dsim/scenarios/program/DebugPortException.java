package dsim.scenarios.program;

import dsim.sim.socket.ProgramException;

/// A node cannot wait for a debugger, because its port is in use or is not permitted.
public final class DebugPortException extends ProgramException {

    private static final long serialVersionUID = 1L;

    public DebugPortException(Debugger debugger, String reason) {
        super(debugger.node() + " cannot wait for a debugger at 127.0.0.1:" + debugger.port() + ": " + reason
                + ". Choose another port, or any free port with --debug " + debugger.node() + ":0");
    }
}

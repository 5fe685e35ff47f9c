package dsim.scenarios.hunt.explore;

import com.google.common.base.Ascii;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.scenarios.model.Group;
import dsim.scenarios.schema.Quantity;
import dsim.trace.MessageIdentity;
import java.time.Duration;
import java.util.Optional;

/// A difference from the base run. It is an ordinary fault, so that a scenario file can contain it.
public sealed interface Deviation {

    enum Kind {
        /// A message has the longest latency of its link.
        LATE,
        /// A message is delayed beyond that.
        SLOW,
        /// A message is lost.
        LOSS,
        /// A node crashes and restarts.
        CRASH,
        /// A node pauses and resumes.
        PAUSE,
        /// A node crashes and stays down.
        STOP;

        @Override
        public String toString() {
            return Ascii.toLowerCase(name());
        }
    }

    /// When the message is sent or the node is affected.
    long atNanos();

    /// The fault. Its text is part of the digest, and so has to equal the text of the same fault in a file.
    FaultSchedule.Entry entry();

    /// A lost message.
    record Lose(long atNanos, MessageIdentity message) implements Deviation {
        @Override
        public FaultSchedule.Entry entry() {
            return fault(0, 0, new Fault.LoseMessage(message), "lose " + message);
        }
    }

    /// A delayed message.
    record Delay(long atNanos, MessageIdentity message, long byNanos) implements Deviation {
        @Override
        public FaultSchedule.Entry entry() {
            Duration by = Duration.ofNanos(byNanos);
            String rest = ", by: " + Quantity.DURATION.text(byNanos) + "}";
            return fault(0, 0, new Fault.DelayMessage(message, by), "delay {message: " + message + rest);
        }
    }

    /// A crash.
    ///
    /// @param forNanos 0 if the node stays down
    record Crash(long atNanos, Address node, long forNanos) implements Deviation {
        @Override
        public FaultSchedule.Entry entry() {
            return fault(atNanos, forNanos, new Fault.Crash(target(node)), "crash " + node.host());
        }
    }

    /// A pause.
    record Pause(long atNanos, Address node, long forNanos) implements Deviation {
        @Override
        public FaultSchedule.Entry entry() {
            return fault(atNanos, forNanos, new Fault.Pause(target(node)), "pause " + node.host());
        }
    }

    private static Target target(Address node) {
        return Target.of(Group.address(node.host()));
    }

    private static FaultSchedule.Entry fault(long atNanos, long forNanos, Fault fault, String text) {
        Optional<Duration> lasting = forNanos == 0 ? Optional.empty() : Optional.of(Duration.ofNanos(forNanos));
        return new FaultSchedule.Entry(Duration.ofNanos(atNanos), lasting, fault, false, text);
    }
}

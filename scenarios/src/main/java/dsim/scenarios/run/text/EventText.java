package dsim.scenarios.run.text;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.Wrapper;
import dsim.document.Numbers;
import dsim.fault.FaultKind;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.schema.ValueTypes;
import dsim.trace.Inspected;
import dsim.trace.MessageIdentity;
import dsim.trace.MessageTypes;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.BitSet;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats trace events. Simulated nodes are shown by host name, without the port.
public final class EventText {

    private static final String SIMULATED_PORT = ":1";
    private static final CharMatcher LETTER = CharMatcher.inRange('a', 'z').or(CharMatcher.inRange('A', 'Z'));
    private static final CharMatcher WORD = LETTER.or(CharMatcher.anyOf("0123456789_"));
    private static final CharMatcher NAME = WORD.or(CharMatcher.is('-'));
    private static final CharMatcher DOT = CharMatcher.is('.');
    private static final Pattern DURATION = Pattern.compile("\\bPT(?:-?[0-9.]+[HMS])+");

    private EventText() {}

    /// The event as a JSON object in one line, without a line end. Empty fields are omitted.
    public static String json(TraceEvent event) {
        ImmutableMap.Builder<String, Object> object = ImmutableMap.builder();
        object.put("event", event.index());
        object.put("at", event.timeNanos());
        object.put("kind", kind(event));
        if (isSomebody(event.node())) {
            object.put("node", event.node().host());
        }
        if (isSomebody(event.peer())) {
            object.put("peer", event.peer().host());
        }
        if (event.message() != 0) {
            object.put("message", String.format(Locale.ROOT, "%016x", event.message()));
            object.put("type", MessageTypes.nameOf(event.subject()));
        }
        String subject = subject(event);
        if (!subject.isEmpty()) {
            object.put("subject", subject);
        }
        if (event.bytes() != 0) {
            object.put("bytes", event.bytes());
        }
        if (!event.reason().isEmpty()) {
            object.put("reason", event.reason());
        }
        return JsonPrinter.line(object.buildOrThrow());
    }

    /// The event in columns: event number, seconds, node, event type, subject, peer, reason.
    ///
    /// @param message the identity of the message that it is about, if it is known
    public static String columns(TraceEvent event, Optional<MessageIdentity> message) {
        String direction = event.kind() == TraceEvent.Kind.DELIVER ? "from " : "to ";
        String between = message.isEmpty() && isSomebody(event.peer())
                ? direction + event.peer().host()
                : "";
        String line = String.format(
                Locale.ROOT,
                "%8d %13.6f  %-6s %-12s %s",
                event.index(),
                Numbers.inSeconds(event.timeNanos()),
                isSomebody(event.node()) ? event.node().host() : "",
                kind(event),
                join(
                        message.map(identity -> message(event, identity)).orElseGet(() -> subject(event)),
                        between,
                        event.reason()));
        return line.stripTrailing();
    }

    /// Describes a message, such as `p1->p3 RequestVote#2 term=4`.
    private static String message(TraceEvent event, MessageIdentity identity) {
        return join(identity.toString(), content(event));
    }

    /// Returns the content of a message without its type, such as `term=4, index=0`.
    public static String content(TraceEvent event) {
        if (event.subject() instanceof Payload payload) {
            return payload.text();
        }
        Object content = event.subject() instanceof Wrapper wrapper ? wrapper.content() : event.subject();
        String subject = readable(Inspected.textOf(content));
        String type = content.getClass().getSimpleName() + "[";
        return subject.startsWith(type) && subject.endsWith("]")
                ? subject.substring(type.length(), subject.length() - 1)
                : subject;
    }

    /// The event as a sentence, such as `p7 received Leading[leader=3] from p3`.
    public static String words(TraceEvent event) {
        String node = event.node().host();
        String subject = subject(event);
        return switch (event.kind()) {
            case SEND -> node + " sent " + subject + " to " + event.peer().host();
            case DELIVER ->
                node + " received " + subject + " from " + event.peer().host();
            case DROP ->
                subject + " from " + node + " to " + event.peer().host() + " was dropped (" + event.reason() + ")";
            case TIMER -> "the timer " + subject + " of " + node + " fired";
            case OBSERVATION -> node + " reported " + subject;
            case ACTION -> "a client requested at " + node + ": " + subject;
            case START -> node + " started";
            case CRASH -> node + (event.subject() == FaultKind.POWER_LOSS ? " lost power" : " crashed");
            case PAUSE -> node + " was paused";
            case RESUME -> node + " resumed";
            case FAULT -> "the fault '" + subject + "' began";
            case FAULT_END -> "the fault '" + subject + "' ended";
            default -> join(node, kind(event), subject, event.reason());
        };
    }

    private static String kind(TraceEvent event) {
        return event.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String subject(TraceEvent event) {
        return of(event.subject());
    }

    /// The text of a subject for people.
    public static String of(Object subject) {
        return isOfProgram(subject) ? subject.toString() : readable(Inspected.textOf(subject));
    }

    /// Whether a subject has the text of a program, which is shown as it is.
    public static boolean isOfProgram(Object subject) {
        return subject instanceof Payload || subject instanceof ProgramObservation;
    }

    /// The text of a subject for people: nodes by name instead of address, durations as in scenario files, optional
    /// values without their wrapper.
    public static String readable(String subject) {
        String text = withoutSimulatedPorts(subject);
        if (text.contains("PT")) {
            text = DURATION.matcher(text).replaceAll(found -> duration(found.group()));
        }
        return text.contains("Optional") ? withoutOptionals(text) : text;
    }

    /// Shortens `p3:1` to `p3`. A page has megabytes of such texts, for which a regular expression is too slow.
    private static String withoutSimulatedPorts(String text) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (int port = text.indexOf(SIMULATED_PORT); port >= 0; port = text.indexOf(SIMULATED_PORT, port + 1)) {
            int end = port + SIMULATED_PORT.length();
            if (!isAt(WORD, text, end) && endsWithNode(text, port)) {
                result.append(text, copied, port);
                copied = end;
            }
        }
        return copied == 0 ? text : result.append(text, copied, text.length()).toString();
    }

    /// Whether the name of a node ends before a position. It begins with a letter, and is no part of a domain name.
    private static boolean endsWithNode(String text, int end) {
        for (int begin = end - 1; isAt(NAME, text, begin); begin--) {
            boolean isInDomain = isAt(DOT, text, begin - 1) && isAt(WORD, text, begin - 2);
            if (isAt(LETTER, text, begin) && !isAt(WORD, text, begin - 1) && !isInDomain) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAt(CharMatcher wanted, String text, int index) {
        return index >= 0 && index < text.length() && wanted.matches(text.charAt(index));
    }

    private static String duration(String text) {
        try {
            return ValueTypes.text(Duration.parse(text));
        } catch (DateTimeParseException | ArithmeticException _) {
            return text; // it only looks like one
        }
    }

    /// The JDK writes `Optional[1]`, and the simulator in a browser writes `Optional.of(1)`.
    private static String withoutOptionals(String text) {
        return unwrapped(unwrapped(text, "Optional[", ']'), "Optional.of(", ')')
                .replace("Optional.empty()", "none")
                .replace("Optional.empty", "none");
    }

    private static String unwrapped(String text, String prefix, char closing) {
        char opening = prefix.charAt(prefix.length() - 1);
        StringBuilder result = new StringBuilder();
        BitSet isOptional = new BitSet(); // the brackets that are open
        int open = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (text.startsWith(prefix, i)) {
                isOptional.set(open++);
                i += prefix.length() - 1;
            } else if (c != closing || open == 0 || !isOptional.get(--open)) {
                result.append(c);
                isOptional.clear(open);
                open += c == opening ? 1 : 0;
            }
        }
        return result.toString();
    }

    private static boolean isSomebody(Address address) {
        return !address.equals(TraceEvent.noNode());
    }

    private static String join(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
    }
}

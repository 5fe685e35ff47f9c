package dsim.node;

/**
 * The table of everything that differs between editions, each with the first edition that has it.
 *
 * <p>A record stores the edition of its programs, so that it replays in later releases. Code never compares the numbers of editions,
 * but asks for a behaviour: dsim with {@code config.edition().has(GRPC)}, the Java runtime with {@link Edition#has}, and the Python
 * runtime with {@code edition.has("GRPC")}. Only a {@link Hook} names its editions itself.
 */
public enum Behaviour {
    /** A pattern matches a line even if they differ in the number of spaces. */
    LOOSE_SPACES(2),
    /** The type of a message is guessed from its fields, instead of being its first word. */
    TYPES_BY_VALUE(2),
    /** When all programs have exited, the leaders that they named last still count. */
    LEADER_AT_EXIT(2),
    /** A rule of {@code watch} that several groups share has to match in only one of them. */
    RULES_MATCH_IN_ANY_GROUP(2),
    /** Nodes do not agree on a leader while a follower still names a crashed leader. */
    OUTDATED_FOLLOWERS(3),
    /** The check that at most one node leads is vacuous if no node has led. */
    COUNTED_LEADERSHIPS(3),
    /** The check of mutual exclusion allows for a program that prints a release after it has released the lock. */
    LATE_RELEASES(3),
    /** A line that is written both to the terminal and to a log file counts once. */
    COPIED_LINES_COUNT_ONCE(3),
    /** The key {@code op} of a rule tells the concurrent operations of one node apart. */
    OPERATIONS_OF_THREADS(3),
    /** A rule of {@code watch} without a match does not by itself make the run vacuous. */
    OPTIONAL_RULES(3),
    /** Serialized objects and HTTP requests get their type from their structure. */
    TYPES_BY_STRUCTURE(3),
    /** Rules and checkers read the same messages, whether writes arrive whole, split or merged. */
    STABLE_MESSAGES(3),
    /** A Python thread that is preempted may stay away for several turns. */
    LONG_PREEMPTIONS(3),
    /** A Python program has a terminal. */
    CONSOLE(3),
    /** A Python program can run out of file descriptors. */
    DESCRIPTOR_LIMIT(3),
    /** A polling loop in Python may oversleep. */
    TIMER_SLACK(3),
    /** The checks of printed lines and of an agreed leader are vacuous if they had too little to judge. */
    COUNTED_EVIDENCE(4),
    /** <code>{port:NODE}</code> is the port on which the node listens, instead of the first port that it has bound. */
    LISTENING_PORTS(4),
    /** Actors that run beside programs send each other messages directly, instead of through sockets. */
    DIRECT_ACTOR_MESSAGES(4),
    /** The receive buffer of a datagram socket can fill, and a long TCP write arrives in parts. */
    LINUX_RECEIVE_BUFFERS(4),
    /** An accepted connection in Python has all options of its listener. */
    INHERITED_SOCKET_OPTIONS(4),
    /** A socket option that is not simulated gets a warning. */
    SOCKET_OPTION_WARNINGS(4),
    /** A blocking write in Java returns only when all its bytes are written. */
    COMPLETE_BLOCKING_WRITES(4),
    /** Deadlocks and starved thread pools are reported. */
    STUCK_THREADS(4),
    /** Python's {@code breakpoint()} does nothing unless the node is being debugged. */
    SKIPPED_BREAKPOINTS(4),
    /** A Java program sees the same properties and paths on every machine, with or without an image of the JDK. */
    PORTABLE_JVM(4),
    /** Java's identity hashes and process ids are assigned by dsim, instead of following a counter of the JVM. */
    SEEDED_IDENTITY_HASHES(4),
    /** The class path keeps its order and its resources, because classes are rewritten when they are loaded. */
    CLASS_PATH_AS_GIVEN(4),
    /** A source file in {@code src/main/java} runs in the folder of its group. */
    MAVEN_LAYOUT(4),
    /** Java sources may have any encoding that a table may have, besides UTF-8 and ISO 8859-1. */
    DETECTED_SOURCE_ENCODING(4),
    /** Java sources are compiled with the names of variables, which also show in a {@code NullPointerException}. */
    VARIABLE_NAMES(4),
    /** Java programs see more modules of the JDK, such as {@code java.instrument} and {@code jdk.jfr}. */
    EXTRA_MODULES(4),
    /** Rewriting a class does not change its default {@code serialVersionUID}. */
    KEPT_SERIAL_VERSIONS(4),
    /** A thread also waits for a class's initializer in libraries and in method references. */
    GUARDED_LIBRARY_INITIALIZERS(4),
    /** A Java program sees the limit of its heap, and dsim notices when the heap is full. */
    HEAP_LIMIT(4),
    /** A Java program that has opened one of the user's files sees its own later changes to that file. */
    READERS_SEE_CHANGES(4),
    /** Each cycle of waiting threads is judged by whether the program can still break that cycle. */
    RECOVERABLE_DEADLOCKS(5),
    /** The keep-alive of TCP is simulated. */
    TCP_KEEP_ALIVE(5),
    /** Python programs get dsim's own package {@code grpc}. */
    GRPC(5),
    /** {@code /etc/hosts} and {@code /etc/resolv.conf} describe the hosts of the scenario. */
    RESOLVER_FILES(5),
    /** A command line may contain numbers that the seed draws. */
    DRAWN_NUMBERS(5),
    /** A header that is written apart from its body belongs to the same message. */
    FRAME_HEADERS(5),
    /** An HTTP request that carries a document gets its type from its method and the name of the file. */
    TYPES_BY_HTTP_RESOURCE(5),
    /** The rules {@code link} and {@code unlink} use every match in a line, and every node in a value. */
    LISTS_OF_LINKS(6),
    /** Rules and checks read lines and messages of up to 2^20 characters, instead of only their beginning. */
    WHOLE_LINES(6),
    /** A check does not pass if dsim has cut, or could not place, something that the check would have read. */
    GAPS_IN_EVIDENCE(6),
    /** An operation that has failed goes on if the client sends it again, or prints an answer. */
    RETRIED_OPERATIONS(6),
    /** Several rules may read the states or decisions of different keys from one line. */
    SEVERAL_KEYS_IN_A_LINE(6),
    /** If a deadline begins when all faults are over, a line from before the fault does not meet it. */
    FRESH_LINES_WHEN_CALM(6),
    /** The role of the leader belongs to the node with the highest term. */
    LEADER_OF_HIGHEST_TERM(6),
    /** A leader may be named by its address or port. */
    LEADERS_BY_ADDRESS(6),
    /** Importing a native Python package that cannot be simulated raises an error that the program can catch. */
    CATCHABLE_IMPORTS(6),
    /** From Python 3.13 on, {@code shelve} and {@code dbm} use SQLite, as they do outside of dsim. */
    SQLITE_SHELVES(6),
    /** The socket option {@code TCP_USER_TIMEOUT} is simulated. */
    TCP_USER_TIMEOUT(6),
    /** gRPC sends keep-alive pings if the program asks for them. */
    GRPC_KEEP_ALIVE(6),
    /** A channel or server of {@code grpc.aio} works only in the event loop in which it was created. */
    GRPC_EVENT_LOOPS(6),
    /** A crash or pause with {@code when} stops the node at the printed line that has met the condition. */
    FAULTS_AT_LINES(6),
    /** A line is a copy of a line in another output only if both were written at the same moment. */
    COPIES_AT_ONE_MOMENT(7),
    /** The attempts of a write are counted without searching messages for its value. Only a rule declares an initial value. */
    COUNTED_ATTEMPTS(7),
    /** A check of the running nodes does not pass if one of its nodes has exited with an error status. */
    ERROR_EXITS_ARE_GAPS(7),
    /** Pickles are read with their sets and objects. A rule that misses a message which is shown in part leaves a gap. */
    WHOLE_PICKLES(7),
    /** The key {@code host} must not give a node the name of a node on another machine. */
    UNAMBIGUOUS_HOSTS(7),
    /** {@code TCP_USER_TIMEOUT} also ends a connection whose peer does not read. */
    USER_TIMEOUT_AT_FULL_BUFFER(7),
    /** A record has the hashes of a package that {@code -m} finds in the working directory. */
    HASHED_PACKAGES(7),
    /** With {@code hash: own}, each Python node has its own hash seed, instead of one of eight. */
    HASH_SEED_PER_NODE(8),
    /** A group with a {@code link} rule has {@code hash: own} by default. */
    OWN_HASHES_IN_OVERLAYS(8),
    /// A Java thread without a name, such as a virtual thread, is reported by its id.
    UNNAMED_THREADS_BY_ID(9),
    /// An uncaught `ThreadDeath` counts like any other error.
    REPORTED_THREAD_DEATH(9),
    /// Python's `multiprocessing` has the start methods `spawn` and `forkserver`, instead of always forking. A script
    /// loses its `__file__` when it ends, so a later child cannot import it.
    START_METHODS(9),
    /// Without a rule or an argument that gives the ids of n programs, a printed 0 or n has to show where they begin.
    PROVEN_FIRST_ID(9),
    ;

    private final int firstEdition;

    Behaviour(int firstEdition) {
        this.firstEdition = firstEdition;
    }

    public boolean isIn(long edition) {
        return edition >= firstEdition;
    }
}

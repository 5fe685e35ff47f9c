package dsim.scenarios.nodefile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Node;
import dsim.scenarios.nodefile.NodeBytecode.Call;
import dsim.scenarios.nodefile.NodeBytecode.Mistake;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/// Finds the code in a user's file by which the same seed would not give the same run. It catches mistakes, and is no
/// sandbox.
final class NodeMistakes {

    /// Refuses the calls that match a pattern of the form `owner.name(arguments)result`, without the leading `java/`.
    private record Ban(Pattern calls, String advice) {
        Ban(String advice, String... calls) {
            this(Pattern.compile("java/(" + String.join("|", calls) + ").*"), advice);
        }
    }

    private static final ImmutableList<Ban> BANS = ImmutableList.of(
            new Ban(
                    "these random numbers do not follow the seed: use random(), as in random().below(6)",
                    "lang/(Strict)?Math\\.random\\(",
                    "util/(Splittable)?Random\\.<init>\\(\\)",
                    "util/random/RandomGenerator\\.(getDefault|of)\\(",
                    "util/concurrent/ThreadLocalRandom\\.current\\(",
                    "security/SecureRandom\\.(<init>|getInstance)",
                    "util/UUID\\.randomUUID\\(",
                    "util/Collections\\.shuffle\\(Ljava/util/List;\\)"),
            new Ban(
                    "this is the real clock, and not the clock of the run: use context().now() or context().uptime()",
                    "lang/System\\.(currentTimeMillis|nanoTime)\\(",
                    "time/\\w+\\.(now|system\\w*)\\(",
                    "util/(Date|GregorianCalendar)\\.<init>\\(\\)",
                    "util/Calendar\\.getInstance\\("),
            new Ban(
                    "a handler cannot wait: call setTimer and return, and go on in onTimer or onMessage",
                    "lang/Thread\\.(sleep|join)\\(",
                    "lang/Object\\.wait\\(",
                    "util/concurrent/TimeUnit\\.sleep\\(",
                    "util/concurrent/[\\w/]+\\.(take\\w*|await\\w*|acquire\\w*|park\\w*)\\("),
            new Ban(
                    "a node has no threads, because their order differs from run to run: use setTimer and messages",
                    "lang/Thread\\.(<init>|start\\w*|of\\w+)\\(",
                    "util/Timer\\.<init>",
                    "util/concurrent/(Executors|ForkJoinPool|\\w*ThreadPoolExecutor)\\.",
                    "util/concurrent/CompletableFuture\\.(\\w+Async|get|join)\\(",
                    "util/[\\w/]+\\.parallel(Stream)?\\("),
            new Ban(
                    "the order of this table may differ from run to run: use HashMap or HashSet, since a node has no threads",
                    "util/(Hashtable|IdentityHashMap|WeakHashMap|concurrent/ConcurrentHashMap)\\.(<init>|newKeySet)"),
            new Ban(
                    "this would end dsim, and not the node: return from the handler, and set no further timer",
                    "lang/(System|Runtime)\\.(exit|halt)\\("));

    private static final Pattern CHECK_OR_METRIC =
            Pattern.compile("Ldsim/algorithm/Node\\$(Always|Finally|Measure|Formula);");

    private final ImmutableMap<String, ClassNode> classes;
    private final Constants constants;
    private final Set<Mistake> found = new LinkedHashSet<>();

    /// Prepares a search.
    ///
    /// @param classes the classes of the file, by their internal names
    NodeMistakes(ImmutableMap<String, ClassNode> classes) {
        this.classes = classes;
        this.constants = new Constants(classes);
    }

    ImmutableList<Mistake> find() {
        for (ClassNode type : classes.values()) {
            if ((type.access & Opcodes.ACC_SYNTHETIC) == 0) {
                type.methods.forEach(method -> search(type, method));
            }
        }
        return ImmutableList.sortedCopyOf(Comparator.comparingInt(Mistake::line), found);
    }

    private void search(ClassNode type, MethodNode method) {
        boolean isIgnored = isCheckOrMetric(method) && !isNode(type);
        int line = 1;
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof LineNumberNode number) {
                line = number.line;
                if (isIgnored) {
                    found.add(new Mistake(
                            line,
                            "dsim would never call this check or metric: move it into the class that extends Node"));
                    return;
                }
            }
            Optional<String> advice = instruction instanceof FieldInsnNode field
                    ? ofField(type, method, field)
                    : Call.in(instruction)
                            .flatMap(call -> ofCall(call).stream())
                            .findFirst();
            if (advice.isPresent()) {
                found.add(new Mistake(line, advice.get()));
            }
        }
    }

    private boolean isNode(ClassNode type) {
        ClassNode parent = classes.get(type.superName);
        return parent == null ? type.superName.equals(Type.getInternalName(Node.class)) : isNode(parent);
    }

    private Optional<String> ofCall(Call call) {
        if (call.name().equals("hashCode") && hasIdentityHash(call.owner(), new HashSet<>())) {
            return Optional.of(
                    "the hashCode of an enum, or of a record with an enum, differs from run to run: hash the enum's name()");
        }
        String text = call.owner() + "." + call.name() + call.descriptor();
        return BANS.stream()
                .filter(ban -> ban.calls().matcher(text).matches())
                .map(Ban::advice)
                .findFirst();
    }

    /// Whether a class of the file is an enum, or a record whose generated `hashCode` includes an enum.
    private boolean hasIdentityHash(String name, Set<String> seen) {
        ClassNode type = classes.get(name);
        if (type == null || !seen.add(name)) {
            return false;
        }
        boolean hasGeneratedHash = type.recordComponents != null
                && type.methods.stream()
                        .anyMatch(each -> each.name.equals("hashCode") && (each.access & Opcodes.ACC_FINAL) != 0);
        return (type.access & Opcodes.ACC_ENUM) != 0
                || (hasGeneratedHash
                        && type.recordComponents.stream()
                                .anyMatch(each -> hasIdentityHash(
                                        Type.getType(each.descriptor).getInternalName(), seen)));
    }

    private Optional<String> ofField(ClassNode type, MethodNode method, FieldInsnNode field) {
        if (field.owner.equals("java/lang/System") && field.name.equals("in")) {
            return Optional.of("a handler cannot wait for input: let the constructor take a record of parameters");
        }
        boolean isOwn = !field.name.contains("$"); // and not made by the compiler
        if (field.getOpcode() == Opcodes.PUTSTATIC && isOwn) {
            boolean isInitializer = method.name.equals("<clinit>") && field.owner.equals(type.name);
            if (!isInitializer) {
                return Optional.of("all nodes and all runs share the static field '" + field.name
                        + "', so it must not change: remove 'static'");
            } else if (constants.isConstant(field)) {
                return Optional.empty();
            } else if ((type.access & Opcodes.ACC_ENUM) != 0 && field.desc.equals("L" + type.name + ";")) {
                return Optional.of("all nodes and all runs share " + field.name
                        + ", so the fields of an enum must not change: keep that state in a field of the node");
            } else {
                return Optional.of("all nodes and all runs would share the object in the static field '" + field.name
                        + "': remove 'static', or use a value that cannot change, such as List.of(...)");
            }
        } else if (field.getOpcode() == Opcodes.PUTFIELD && isCheckOrMetric(method)) {
            return Optional.of("a check or a metric must not change the field '" + field.name + "': use a variable");
        }
        return Optional.empty();
    }

    private static boolean isCheckOrMetric(MethodNode method) {
        return method.visibleAnnotations != null
                && method.visibleAnnotations.stream()
                        .anyMatch(each -> CHECK_OR_METRIC.matcher(each.desc).matches());
    }
}

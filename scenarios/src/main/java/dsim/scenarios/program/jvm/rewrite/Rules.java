package dsim.scenarios.program.jvm.rewrite;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import dsim.node.Hook;
import dsim.scenarios.program.ProgramSettings.Edition;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/// The rules of all hooks of the runtime. It notes which of them have been used.
final class Rules {

    private final ImmutableListMultimap<String, Rule> byName;
    private final Set<Rule> unused;

    Rules(Stream<Method> methods, Edition edition) {
        unused = methods.flatMap(method -> Rule.of(method, edition))
                .sorted(Comparator.comparing((Rule rule) -> rule.caller().isEmpty())
                        .thenComparing(rule -> rule.method().toString()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        byName = Multimaps.index(unused, rule -> rule.target().name());
    }

    boolean hasTarget(String name) {
        return byName.containsKey(name);
    }

    /// The rules for a method, one for each hook, and those for one caller first.
    ///
    /// @param caller the class that is being rewritten
    List<Rule> find(Hook.Place place, String caller, MethodInsnNode target) {
        Map<Method, Rule> found = new LinkedHashMap<>();
        for (Rule rule : byName.get(target.name)) {
            if (rule.hook().at() == place
                    && (rule.caller().isEmpty() || rule.caller().equals(caller))
                    && rule.matches(
                            target.owner, target.name, target.desc, target.getOpcode() == Opcodes.INVOKESTATIC)) {
                found.putIfAbsent(rule.method(), rule);
                unused.remove(rule);
            }
        }
        return ImmutableList.copyOf(found.values());
    }

    Set<Rule> unused() {
        return unused;
    }
}

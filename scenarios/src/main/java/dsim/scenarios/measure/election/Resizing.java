package dsim.scenarios.measure.election;

import com.google.common.collect.Comparators;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Identity;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.RunLength;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Gives a group another number of nodes. If the group then takes longer to start, everything after its start moves by
/// that time.
final class Resizing {
    private final Group group;
    private final int oldCount;
    private final int newCount;

    /// When the last node of the unchanged group starts, apart from latecomers, which have a start time of their own.
    private final Duration lastStart;

    private final Duration delay;
    private final List<Edit> edits = new ArrayList<>();

    private Resizing(Group group, int added) {
        this.group = group;
        this.oldCount = group.count().orElseThrow();
        this.newCount = oldCount + added;
        this.lastStart = Arrays.stream(group.places())
                .filter(place -> !group.start().exceptions().containsKey(place))
                .mapToObj(group.start()::of)
                .reduce(Duration.ZERO, Comparators::max);
        this.delay = group.start().every().multipliedBy(Math.max(0, added));
    }

    /// Whether the scenario describes the group's nodes by a rule, and not one by one.
    static boolean isPossible(Group group) {
        return group.count().isPresent() && !(group.identity() instanceof Identity.Listed);
    }

    /// Returns a request with more nodes in a group, or with fewer nodes if `added` is negative.
    static Request of(Request request, Group group, int added) {
        return added == 0 ? request : new Resizing(group, added).applyTo(request);
    }

    private Request applyTo(Request request) {
        edits.add(Edit.set("nodes." + group.name() + ".count=" + newCount));
        request.read().orThrow().groups().forEach(this::moveStarts);
        if (!delay.isZero()) {
            moveTimes(request.tree());
        }
        return request.with(edits).withEnd(request.end().map(end -> ValueTypes.text(end.plus(delay))));
    }

    private void moveStarts(Group each) {
        String path = "nodes." + each.name() + ".start.";
        boolean isResized = each.name().equals(group.name());
        if (!isResized) {
            move(path + "at", each.start().at());
        }
        each.start().exceptions().forEach((place, time) -> {
            String node = path + each.name();
            if (isResized && place + 1 == oldCount) { // the latecomer stays the last node, and so keeps its rank
                edits.add(Edit.set(node + oldCount + "="));
                set(node + newCount, moved(time));
            } else {
                move(node + (place + 1), time);
            }
        });
    }

    private void moveTimes(Tree.Mapping scenario) {
        scenario.mappingsIn("faults").forEach((index, fault) -> moveFault("faults[" + index + "].", fault));
        scenario.mappingsIn("workload")
                .forEach((index, action) -> moveKeys("workload[" + index + "].", action, "at", "until"));
        scenario.mappingsIn("expect").forEach((index, check) -> {
            if (check.text("after").orElse("start").equals("start")) {
                moveKeys("expect[" + index + "].", check, "within");
            }
        });
        if (scenario.value("stop").orElse(null) instanceof Tree.Mapping stop) {
            RunLength.movedEnd(stop, delay::plus).ifPresent(end -> edits.add(Edit.set(end.toString())));
        }
    }

    /// A fault that lasts throughout the start of the group gets longer.
    private void moveFault(String path, Tree.Mapping fault) {
        moveKeys(path, fault, "at");
        time(fault, "at")
                .ifPresent(at -> time(fault, "for").ifPresent(lasting -> {
                    Duration longer = moved(at.plus(lasting)).minus(moved(at));
                    if (!longer.equals(lasting)) {
                        set(path + "for", longer);
                    }
                }));
    }

    private void moveKeys(String path, Tree.Mapping entry, String... keys) {
        for (String key : keys) {
            time(entry, key).ifPresent(time -> move(path + key, time));
        }
    }

    private static Optional<Duration> time(Tree.Mapping entry, String key) {
        return entry.value(key).flatMap(time -> ValueTypes.DURATION.read(time, Scope.ofCommandLine(new Diagnostics())));
    }

    private void move(String path, Duration time) {
        if (!moved(time).equals(time)) {
            set(path, moved(time));
        }
    }

    private Duration moved(Duration time) {
        boolean isAfterStart =
                time.compareTo(lastStart) >= 0 && time.compareTo(group.start().at()) > 0;
        return isAfterStart ? time.plus(delay) : time;
    }

    private void set(String path, Duration time) {
        edits.add(Edit.set(path + "=" + ValueTypes.text(time)));
    }
}

package dsim.scenarios.grade;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.random.Seed;
import dsim.scenarios.grade.roster.StudentList;
import java.util.List;
import java.util.Optional;

/// Tracks which student has submitted each seed, and to which student the seed was assigned.
final class SeedOwners {

    private static final int NAMED_MAX = 3;

    private final Optional<StudentList> students;
    private final ListMultimap<Seed, String> records = LinkedListMultimap.create();

    SeedOwners(Optional<StudentList> students) {
        this.students = students;
    }

    void add(String record, String seed) {
        parse(seed).ifPresent(valid -> records.put(valid, record));
    }

    /// Why a record cannot be accepted with its seed. Which of two equal records is the copy, they do not show.
    Optional<String> objection(String record, String seed) {
        return parse(seed).flatMap(valid -> {
            List<String> others = records.get(valid).stream()
                    .filter(other -> !other.equals(record))
                    .toList();
            if (students.isPresent() && student(seed).isEmpty()) {
                String similar = seed.startsWith("su:") ? seed.substring("su:".length()) : "su:" + seed;
                return Optional.of("the seed is not in the list of students"
                        + (student(similar).isPresent() ? ", which has " + similar + ", another seed" : ""));
            }
            if (others.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of("the same seed as " + String.join(", ", Iterables.limit(others, NAMED_MAX))
                    + (others.size() > NAMED_MAX ? ", ..." : ""));
        });
    }

    /// The name beside a seed in the list.
    Optional<String> student(String seed) {
        return students.flatMap(list -> parse(seed).map(list.names()::get));
    }

    /// The seeds of the list that no record has.
    List<Seed> missing() {
        return students.stream()
                .flatMap(list -> list.names().keySet().stream())
                .filter(seed -> !records.containsKey(seed))
                .toList();
    }

    private static Optional<Seed> parse(String seed) {
        try {
            return Optional.of(Seed.parse(seed));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // a broken record, which is rejected as such
        }
    }
}

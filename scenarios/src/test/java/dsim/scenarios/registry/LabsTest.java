package dsim.scenarios.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import com.google.common.reflect.ClassPath;
import dsim.algorithms.lab.Lab;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The labs are declared apart from each other, and must still fit together.
class LabsTest {

    @Test
    void containEachDeclaredLab() throws IOException, IllegalAccessException {
        Set<Object> declared = new HashSet<>();
        for (ClassPath.ClassInfo type :
                ClassPath.from(Lab.class.getClassLoader()).getTopLevelClassesRecursive("dsim.algorithms")) {
            for (Field field :
                    type.getSimpleName().endsWith("Lab") ? type.load().getFields() : new Field[0]) {
                declared.add(field.get(null));
            }
        }

        assertEquals(declared, Set.copyOf(Labs.ALL), "add the lab to Labs.ALL");
    }

    @Test
    void haveDistinctNamesAndShippedScenarios() {
        assertEquals(
                Labs.ALL.size(),
                Set.copyOf(Lists.transform(Labs.ALL, Lab::name)).size());
        assertTrue(AlgorithmRegistry.ofClassPath()
                .scenarios()
                .names()
                .containsAll(Lists.transform(Labs.ALL, Lab::scenario)));
    }
}

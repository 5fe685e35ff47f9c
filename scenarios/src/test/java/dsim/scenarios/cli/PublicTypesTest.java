package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dsim.actor.Context;
import dsim.algorithm.Algorithm;
import dsim.algorithm.LiveMode;
import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The code that the manual tells users to read needs only the public types of api.md.
class PublicTypesTest {

    private static final String UPPERCASE = "dsim.algorithms.uppercase";
    private static final Pattern TYPE_OF_DSIM = Pattern.compile("\\bdsim(\\.[a-z]+)+\\.[A-Z]\\w*");

    @ParameterizedTest
    @ValueSource(classes = {Context.class, Algorithm.class, Algorithm.Builder.class, LiveMode.Builder.class})
    void haveNoInternalMethodsWhereUsersBegin(Class<?> type) {
        assertThat(type.getMethods()).noneMatch(PublicTypesTest::isInternal);
    }

    private static boolean isInternal(Method method) {
        return InternalNames.contain(method)
                || !TYPE_OF_DSIM
                        .matcher(method.toGenericString())
                        .results()
                        .map(MatchResult::group)
                        .allMatch(InternalNames::isListed);
    }

    @Test
    @Tag("proof")
    void areEnoughForUppercase() {
        JavaClasses folder = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(UPPERCASE);
        List<JavaClass> algorithm =
                folder.stream().filter(PublicTypesTest::isOfUppercase).toList();

        Stream<String> types = algorithm.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                .filter(type -> isOfDsim(type) && InternalNames.contain(type.reflect()))
                .map(JavaClass::getName);
        Stream<String> members = algorithm.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access -> isOfDsim(access.getTargetOwner()))
                .<JavaMember>flatMap(access -> access.getTarget().resolveMember().stream())
                .filter(member -> InternalNames.contain(member.reflect()))
                .map(JavaMember::getFullName);

        assertThat(algorithm).extracting(JavaClass::getSimpleName).contains("Uppercase", "UppercaseClient");
        assertThat(Stream.concat(types, members).distinct()).isEmpty();
    }

    private static boolean isOfUppercase(JavaClass type) {
        return type.getPackageName().equals(UPPERCASE);
    }

    private static boolean isOfDsim(JavaClass type) {
        return type.getName().startsWith("dsim.") && !isOfUppercase(type);
    }
}

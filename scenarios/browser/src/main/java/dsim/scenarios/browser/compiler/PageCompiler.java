package dsim.scenarios.browser.compiler;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.io.Resources;
import com.google.common.reflect.ClassPath;
import dsim.algorithm.AlgorithmProvider;
import dsim.scenarios.browser.PageSimulator;
import dsim.scenarios.browser.jdk.GeneratedTypes;
import dsim.scenarios.browser.jdk.TypeTable;
import dsim.scenarios.show.playground.PlaygroundPage;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/// Compiles the simulator and the algorithms on the class path to WebAssembly. TeaVM compiles classes in which uses of
/// missing parts of the JDK were redirected, beside generated classes.
public final class PageCompiler {

    private static final String PAGE = "dsim/scenarios/browser/";
    private static final String RESULT = "dsim.wasm";
    private static final String RUNTIME = "org/teavm/backend/wasm/wasm-gc-runtime.min.js";

    private static final boolean IS_DEBUG = Boolean.getBoolean("dsim.debug");

    private static final String INSTANT = ClassRewriter.INSTANT + ".class";

    private static final Method ADD_TYPES = Method.getMethod("void add(" + GeneratedTypes.class.getName() + ")");
    private static final Method ADD_PROVIDER = Method.getMethod("void add(" + AlgorithmProvider.class.getName() + ")");

    private final ClassLoader loader = PageCompiler.class.getClassLoader();
    private final Path classes;

    /// The class files that the result depends on, by their names on the class path.
    private final Set<String> inputs = new TreeSet<>();

    private PageCompiler(Path classes) throws IOException {
        this.classes = classes;
        if (Files.exists(classes)) {
            MoreFiles.deleteRecursively(classes, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    /// Compiles the simulator with some algorithms.
    ///
    /// @param arguments the directory of class files for the result, a directory for intermediate files, and the first
    ///     letters of the algorithms' classes
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Path target = Files.createDirectories(Path.of(arguments[0], PAGE));
        Path index = Path.of(arguments[0], PlaygroundPage.INDEX);
        Files.deleteIfExists(index); // a step that fails leaves no earlier simulator in use
        Path work = Path.of(arguments[1]);
        PageCompiler compiler = new PageCompiler(work.resolve("classes"));
        List<String> lines = compiler.generate(arguments[2]);
        compiler.compileIfChanged(work);
        Files.copy(work.resolve(RESULT), target.resolve(RESULT), StandardCopyOption.REPLACE_EXISTING);
        try (InputStream runtime = Objects.requireNonNull(compiler.loader.getResourceAsStream(RUNTIME))) {
            Files.copy(runtime, target.resolve("runtime.js"), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.write(index, lines);
    }

    /// Writes the generated classes, and returns the lines of the index, each with an algorithm and the files in its
    /// packages.
    private List<String> generate(String wanted) throws IOException {
        ImmutableList<Class<?>> providers = ServiceLoader.load(AlgorithmProvider.class, loader).stream()
                .map(ServiceLoader.Provider::type)
                .filter(type ->
                        type.getName().startsWith(wanted) && !names(type).isEmpty())
                .collect(ImmutableList.toImmutableList());
        List<Set<String>> reachable = new ArrayList<>();
        for (Class<?> provider : providers) {
            reachable.add(TypeTableWriter.reachable(loader, provider));
        }
        TypeTableWriter types = new TypeTableWriter(loader, reachable);
        for (int i = 0; i <= providers.size(); i++) {
            write(TypeTableWriter.name(i) + ".class", types.write(i));
        }
        write(PAGE + "Exports.class", exports(providers));
        ImmutableList<String> files = ClassPath.from(loader).getResources().stream()
                .map(ClassPath.ResourceInfo::getResourceName)
                .filter(name -> name.startsWith(wanted.replace('.', '/')) && !name.matches(".*\\.(class|yaml|txt|md)"))
                .sorted()
                .collect(ImmutableList.toImmutableList());
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < providers.size(); i++) {
            Set<String> packages =
                    reachable.get(i).stream().map(PageCompiler::directory).collect(Collectors.toSet());
            lines.add(Stream.of(
                            Stream.of(PlaygroundPage.PROVIDER + i),
                            names(providers.get(i)).stream(),
                            files.stream()
                                    .filter(name -> packages.contains(directory(name)))
                                    .map(name -> PlaygroundPage.FILE + name))
                    .flatMap(words -> words)
                    .collect(Collectors.joining(" ")));
        }
        return lines;
    }

    private static String directory(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    private void write(String name, byte[] bytes) throws IOException {
        Path file = classes.resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }

    private static List<String> names(Class<?> provider) {
        return Stream.of(provider.getAnnotationsByType(AlgorithmProvider.Names.class))
                .flatMap(names -> Stream.of(names.value()))
                .toList();
    }

    /// Compiles, unless the last result came from the same bytes. TeaVM reads only the classes that a run can reach, so
    /// a change to a command, for example, needs no compilation.
    private void compileIfChanged(Path work) throws IOException, ReflectiveOperationException {
        Path names = work.resolve("inputs.txt");
        Path stamp = work.resolve("inputs.sha256");
        ClassPath.from(loader).getResources().stream()
                .map(ClassPath.ResourceInfo::getResourceName)
                .filter(name -> name.startsWith(PAGE) && name.endsWith(".class"))
                .forEach(inputs::add);
        String generated = generatedHash();
        if (Files.exists(stamp)
                && Files.exists(work.resolve(RESULT))
                && Files.readString(stamp).equals(generated + hash(Sets.union(inputs, lines(names))))) {
            return;
        }
        Files.deleteIfExists(stamp);
        compile(work);
        Files.write(names, inputs);
        Files.writeString(stamp, generated + hash(inputs));
    }

    private static Set<String> lines(Path file) throws IOException {
        return new TreeSet<>(Files.readAllLines(file));
    }

    private String generatedHash() throws IOException {
        Hasher hasher = Hashing.sha256().newHasher();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                hasher.putBytes(Files.readAllBytes(file));
            }
        }
        return hasher.hash().toString();
    }

    /// The hash of some files on the class path, and of the settings. The address of TeaVM's runtime names its version.
    private String hash(Set<String> names) throws IOException {
        Hasher hasher = Hashing.sha256().newHasher();
        hasher.putBoolean(IS_DEBUG).putUnencodedChars(String.valueOf(loader.getResource(RUNTIME)));
        for (String name : new TreeSet<>(names)) {
            URL file = loader.getResource(name);
            hasher.putUnencodedChars(name).putBytes(file == null ? new byte[0] : Resources.toByteArray(file));
        }
        return hasher.hash().toString();
    }

    // ---- classes

    /// The class `Exports`: the progress, and the functions for the page.
    private static byte[] exports(List<Class<?>> providers) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V1_6, Opcodes.ACC_PUBLIC, PAGE + "Exports", null, "java/lang/Object", null);
        MethodVisitor progress =
                writer.visitMethod(Opcodes.ACC_STATIC | Opcodes.ACC_NATIVE, "progress", "(IDD)V", null, null);
        AnnotationVisitor imported = progress.visitAnnotation("Lorg/teavm/interop/Import;", false);
        imported.visit("module", "dsim");
        imported.visit("name", "progress");
        imported.visitEnd();
        progress.visitEnd();
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC;
        GeneratorAdapter main = method(writer, access, Method.getMethod("void main(String[])"));
        main.returnValue();
        main.endMethod();
        for (java.lang.reflect.Method each : PageSimulator.class.getDeclaredMethods()) {
            if (Modifier.isPublic(each.getModifiers())) {
                GeneratorAdapter function = exported(writer, Method.getMethod(each));
                function.loadArgs();
                function.invokeStatic(Type.getType(PageSimulator.class), Method.getMethod(each));
                function.returnValue();
                function.endMethod();
            }
        }
        for (int i = 0; i < providers.size(); i++) {
            GeneratorAdapter function =
                    exported(writer, Method.getMethod("void " + PlaygroundPage.PROVIDER + i + "()"));
            create(function, Type.getObjectType(TypeTableWriter.name(0)));
            function.invokeStatic(Type.getType(TypeTable.class), ADD_TYPES);
            create(function, Type.getObjectType(TypeTableWriter.name(i + 1)));
            function.invokeStatic(Type.getType(TypeTable.class), ADD_TYPES);
            create(function, Type.getType(providers.get(i)));
            function.invokeStatic(Type.getType(PageSimulator.class), ADD_PROVIDER);
            function.returnValue();
            function.endMethod();
        }
        writer.visitEnd();
        return writer.toByteArray();
    }

    private static GeneratorAdapter exported(ClassWriter writer, Method method) {
        GeneratorAdapter function = method(writer, Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, method);
        function.visitAnnotation("Lorg/teavm/jso/JSExport;", true).visitEnd();
        return function;
    }

    private static void create(GeneratorAdapter function, Type type) {
        function.newInstance(type);
        function.dup();
        function.invokeConstructor(type, Method.getMethod("void <init>()"));
    }

    private static GeneratorAdapter method(ClassWriter writer, int access, Method method) {
        return new GeneratorAdapter(
                writer.visitMethod(access, method.getName(), method.getDescriptor(), null, null),
                access,
                method.getName(),
                method.getDescriptor());
    }

    // ---- TeaVM, which is on the class path only in this step of the build

    private void compile(Path work) throws IOException, ReflectiveOperationException {
        Object tool =
                Class.forName("org.teavm.tooling.TeaVMTool").getConstructor().newInstance();
        set(tool, "setTargetDirectory", work.toFile());
        set(tool, "setTargetFileName", RESULT);
        set(tool, "setTargetType", constant("org.teavm.tooling.TeaVMTargetType", "WEBASSEMBLY_GC"));
        // SIMPLE would save a tenth of the time, and make every page a seventh larger.
        // The fast analysis of dependencies would save half, but make every page a quarter larger.
        set(tool, "setOptimizationLevel", constant("org.teavm.vm.TeaVMOptimizationLevel", "ADVANCED"));
        set(tool, "setStrict", true); // else array bounds are not checked
        set(tool, "setObfuscated", !IS_DEBUG);
        set(tool, "setMainClass", PAGE.replace('/', '.') + "Exports");
        set(tool, "setClassLoader", new Rewritten());
        tool.getClass().getMethod("generate").invoke(tool);
        Object problems = call(call(tool, "getProblemProvider"), "getSevereProblems");
        if (!((List<?>) problems).isEmpty()) {
            throw new IllegalStateException(
                    ((List<?>) problems).stream().map(PageCompiler::text).collect(Collectors.joining("\n")));
        }
    }

    /// The class path as TeaVM reads it: its own classes, and the classes of dsim and of libraries, rewritten when it
    /// asks for them.
    private final class Rewritten extends ClassLoader {

        private final ClassRewriter rewriter = new ClassRewriter();

        Rewritten() throws IOException {
            super(loader);
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            if (!name.endsWith(".class") || (name.matches("org/(teavm|threeten)/.*") && !name.equals(INSTANT))) {
                return super.getResources(name);
            }
            Path file = classes.resolve(name);
            if (!Files.exists(file)) {
                URL original = getResource(name);
                if (original == null || original.getProtocol().equals("jrt")) {
                    return Collections.emptyEnumeration();
                }
                inputs.add(name);
                write(name, rewriter.rewrite(Resources.toByteArray(original)));
            }
            return Collections.enumeration(List.of(file.toUri().toURL()));
        }
    }

    private static String text(Object problem) {
        try {
            Object words = Class.forName("org.teavm.diagnostics.DefaultProblemTextConsumer")
                    .getConstructor()
                    .newInstance();
            set(problem, "render", words);
            Object location = call(problem, "getLocation");
            return call(words, "getText") + " in " + (location == null ? "no method" : call(location, "getMethod"));
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static Object constant(String type, String name) throws ReflectiveOperationException {
        return Class.forName(type).getField(name).get(null);
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }

    private static void set(Object target, String setter, Object value) throws ReflectiveOperationException {
        for (java.lang.reflect.Method method : target.getClass().getMethods()) {
            if (method.getName().equals(setter)) {
                method.invoke(target, value);
            }
        }
    }
}

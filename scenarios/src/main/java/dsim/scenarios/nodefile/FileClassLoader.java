package dsim.scenarios.nodefile;

import dsim.algorithm.Node;
import java.util.Map;

/// Loads the classes of one Java file, with their assertions enabled. They hide classes of the same name on the class
/// path, which a test may have compiled from another version of the file.
final class FileClassLoader extends ClassLoader {

    private final Map<String, byte[]> classes;

    FileClassLoader(Map<String, byte[]> classes) {
        super(Node.class.getClassLoader());
        this.classes = classes;
        setDefaultAssertionStatus(true);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] bytes = classes.get(name);
        if (bytes == null) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? defineClass(name, bytes, 0, bytes.length) : known;
        }
    }
}

package dsim.scenarios.browser.jdk;

import dsim.algorithm.Param;
import java.lang.annotation.Annotation;

/// The values of an annotation, as far as scenarios use them.
@SuppressWarnings("ClassExplicitlyAnnotation") // the reason of this class
record ParamValues(
        String value, String byDefault, String min, String max, String absent, Param.Unit unit, boolean shared)
        implements Param {

    /// The values are behind the three other parts of a component.
    static ParamValues of(String... parts) {
        return new ParamValues(
                parts[3],
                parts[4],
                parts[5],
                parts[6],
                parts[7],
                Param.Unit.valueOf(parts[8]),
                Boolean.parseBoolean(parts[9]));
    }

    @Override
    public int position() {
        return 0;
    }

    @Override
    public String bare() {
        return "";
    }

    @Override
    public String label() {
        return "";
    }

    @Override
    public boolean file() {
        return false;
    }

    @Override
    public Class<? extends Annotation> annotationType() {
        return Param.class;
    }
}

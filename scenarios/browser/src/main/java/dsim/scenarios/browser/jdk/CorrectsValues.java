package dsim.scenarios.browser.jdk;

import dsim.algorithm.Corrects;
import java.lang.annotation.Annotation;

/// The annotation of a correction's switch.
@SuppressWarnings("ClassExplicitlyAnnotation") // the reason of this class
record CorrectsValues(int revision) implements Corrects {

    @Override
    public Class<? extends Annotation> annotationType() {
        return Corrects.class;
    }
}

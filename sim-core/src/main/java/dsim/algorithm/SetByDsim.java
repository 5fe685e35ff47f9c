package dsim.algorithm;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a [Param] whose value dsim itself writes into a scenario, such as the addresses to which a live command has
/// resolved a name. Stored runs contain its key, but it is no option of a command, and appears in no help.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface SetByDsim {}

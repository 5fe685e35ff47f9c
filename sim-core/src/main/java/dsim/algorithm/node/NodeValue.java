package dsim.algorithm.node;

import dsim.actor.Address;
import dsim.codec.Copied;
import dsim.trace.Inspected;

/// dsim adds this interface to each record and enum of a user's file, when it loads the file.
public interface NodeValue extends Copied, Inspected {

    @Override
    default String inspectedByDsim() {
        return FieldText.shortened(Address::name).of(this);
    }
}

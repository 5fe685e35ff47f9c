package dsim.scenarios.nodefile;

import static java.lang.constant.ConstantDescs.CD_Enum;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;

/// Removes all code from a class, and keeps its fields, signatures and annotations.
///
/// Reading a scenario creates the record of its parameters and asks enums for their constants, which would run the
/// user's constructors and static initializers. In an outline, the constructor of a record does nothing, and an enum
/// has plain constants. Every other method throws an exception.
final class ClassOutlines {

    private static final ClassDesc RECORD = ClassDesc.of(Record.class.getName());
    private static final ClassDesc REFUSAL = ClassDesc.of(IllegalStateException.class.getName());
    private static final MethodTypeDesc NAME_AND_ORDINAL = MethodTypeDesc.of(CD_void, CD_String, CD_int);

    private final ClassModel type;
    private final ClassDesc self;

    private ClassOutlines(ClassModel type) {
        this.type = type;
        this.self = type.thisClass().asSymbol();
    }

    /// The outline of a class file.
    static byte[] of(byte[] classFile) {
        return new ClassOutlines(ClassFile.of().parse(classFile)).build();
    }

    private byte[] build() {
        return ClassFile.of().build(self, outline -> {
            type.forEach(element -> {
                if (element instanceof MethodModel method) {
                    addMethod(outline, method);
                } else if (element instanceof AccessFlags flags && isA(CD_Enum)) {
                    outline.withFlags(flags.flagsMask() & ~ClassFile.ACC_ABSTRACT); // its constants have no bodies here
                } else {
                    outline.with(element);
                }
            });
            if (isA(CD_Enum)) {
                addPlainConstants(outline);
            }
        });
    }

    private boolean isA(ClassDesc superclass) {
        return type.superclass()
                .filter(entry -> entry.asSymbol().equals(superclass))
                .isPresent();
    }

    private void addMethod(ClassBuilder outline, MethodModel method) {
        String name = method.methodName().stringValue();
        if (name.equals(CLASS_INIT_NAME) || (name.equals(INIT_NAME) && isA(CD_Enum))) {
            return;
        }
        outline.transformMethod(method, (copy, element) -> {
            if (element instanceof CodeModel) {
                copy.withCode(code -> addBody(code, name, method.methodTypeSymbol()));
            } else {
                copy.with(element);
            }
        });
    }

    private void addBody(CodeBuilder code, String name, MethodTypeDesc signature) {
        boolean hasParameters = signature.parameterCount() > 0;
        if (isA(RECORD) && name.equals(INIT_NAME)) {
            code.aload(0).invokespecial(RECORD, INIT_NAME, MTD_void).return_();
        } else if (isA(CD_Enum) && name.equals("values") && !hasParameters) {
            returnConstants(code);
        } else if (isA(CD_Enum) && name.equals("toString") && !hasParameters) {
            code.aload(0).invokevirtual(CD_Enum, "name", signature).areturn();
        } else {
            code.new_(REFUSAL)
                    .dup()
                    .loadConstant("this command runs no code of " + self.displayName())
                    .invokespecial(REFUSAL, INIT_NAME, MethodTypeDesc.of(CD_void, CD_String))
                    .athrow();
        }
    }

    private List<String> constants() {
        return type.fields().stream()
                .filter(field -> field.flags().has(AccessFlag.ENUM))
                .map(field -> field.fieldName().stringValue())
                .toList();
    }

    private void returnConstants(CodeBuilder code) {
        List<String> constants = constants();
        code.loadConstant(constants.size()).anewarray(self);
        for (int i = 0; i < constants.size(); i++) {
            code.dup().loadConstant(i).getstatic(self, constants.get(i), self).aastore();
        }
        code.areturn();
    }

    private void addPlainConstants(ClassBuilder outline) {
        outline.withMethodBody(
                INIT_NAME,
                NAME_AND_ORDINAL,
                ClassFile.ACC_PRIVATE,
                code -> code.aload(0)
                        .aload(1)
                        .iload(2)
                        .invokespecial(CD_Enum, INIT_NAME, NAME_AND_ORDINAL)
                        .return_());
        List<String> constants = constants();
        outline.withMethodBody(CLASS_INIT_NAME, MTD_void, ClassFile.ACC_STATIC, code -> {
            for (int i = 0; i < constants.size(); i++) {
                code.new_(self)
                        .dup()
                        .loadConstant(constants.get(i))
                        .loadConstant(i)
                        .invokespecial(self, INIT_NAME, NAME_AND_ORDINAL)
                        .putstatic(self, constants.get(i), self);
            }
            code.return_();
        });
    }
}

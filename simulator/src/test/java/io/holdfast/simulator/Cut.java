package io.holdfast.simulator;

import static java.lang.classfile.ClassTransform.transformingMethodBodies;
import static java.util.Objects.requireNonNull;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A call that is cut out of one class of the core's decisions.
 *
 * @param method whose calls are cut, with its lambdas; empty: all methods of the class
 * @param call {@code method} or {@code Class.method}
 * @param result what stands in for the call: a boolean or a long; null: null, or nothing
 */
record Cut(
        String type, String method, String call, @Nullable Object result) {
    /** @param place {@code Class} or {@code Class.method} */
    static Cut cut(String place, String call, @Nullable Object result) {
        String[] names = place.split("\\.");
        return new Cut(names[0], names.length > 1 ? names[1] : "", call, result);
    }

    byte[] appliedTo(byte[] compiled) {
        AtomicBoolean met = new AtomicBoolean();
        ClassFile files = ClassFile.of();
        byte[] changed =
                files.transformClass(files.parse(compiled), transformingMethodBodies(this::covers, (code, element) -> {
                    if (element instanceof InvokeInstruction invoke && names(invoke)) {
                        met.set(true);
                        replace(code, invoke);
                    } else {
                        code.with(element);
                    }
                }));
        if (!met.get()) {
            throw new IllegalStateException(this + " meets no call. Name the rule's present place.");
        }
        return changed;
    }

    private boolean covers(MethodModel model) {
        String name = model.methodName().stringValue();
        return method.isEmpty() || name.equals(method) || name.startsWith("lambda$" + method + "$");
    }

    private boolean names(InvokeInstruction invoke) {
        String name = invoke.name().stringValue();
        return call.equals(name) || call.equals(invoke.owner().asSymbol().displayName() + "." + name);
    }

    private void replace(CodeBuilder code, InvokeInstruction invoke) {
        for (ClassDesc parameter : invoke.typeSymbol().parameterList().reversed()) {
            if (TypeKind.from(parameter).slotSize() == 2) {
                code.pop2();
            } else {
                code.pop();
            }
        }
        if (invoke.opcode() != Opcode.INVOKESTATIC) {
            code.pop();
        }
        switch (TypeKind.from(invoke.typeSymbol().returnType())) {
            case VOID -> {}
            case REFERENCE -> code.aconst_null();
            case BOOLEAN -> code.loadConstant(Boolean.TRUE.equals(result) ? 1 : 0);
            case LONG -> code.loadConstant((long) requireNonNull(result));
            default -> code.loadConstant(Math.toIntExact((long) requireNonNull(result)));
        }
    }
}

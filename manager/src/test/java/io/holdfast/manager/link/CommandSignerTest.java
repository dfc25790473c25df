package io.holdfast.manager.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.WriteMailbox;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.MailboxCommand;
import io.holdfast.protocol.lease.MailboxRecord;
import io.holdfast.protocol.lease.OwnershipRecord;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandSignerTest {
    @Test
    void aSignatureHoldsForItsHostEpochAndCommandOnly() throws IOException {
        CommandSigner signer = new CommandSigner(new byte[32]);
        byte[] key = signer.publicKey().toByteArray();
        Command.Builder command = Command.newBuilder()
                .setEpoch(3)
                .setWriteMailbox(WriteMailbox.newBuilder().setHostId("h1").setCommandId(9));
        MailboxRecord letter = MailboxRecord.of(
                3,
                signer.sign(ManagerMessage.newBuilder().setCommand(command).build())
                        .getCommand()
                        .getWriteMailbox());

        assertThat(MailboxRecord.decode(letter.encode())).isEqualTo(new Decoded.Present<>(letter));
        assertThat(letter.signedBy(key, "h1")).isTrue();
        assertThat(letter.signedBy(key, "h2")).isFalse();
        assertThat(List.of(
                        new MailboxRecord(4, 9, letter.command(), letter.signature()),
                        new MailboxRecord(3, 9, new MailboxCommand.FenceSelf(), letter.signature()),
                        new MailboxRecord(3, 9, letter.command(), "not Base64"),
                        new MailboxRecord(3, 9, letter.command())))
                .noneMatch(forged -> forged.signedBy(key, "h1"));
    }

    @Test
    void theSignatureOfAStartHoldsForItsVmAndRunOnly() throws IOException {
        CommandSigner signer = new CommandSigner(new byte[32]);
        byte[] key = signer.publicKey().toByteArray();
        ManagerMessage.Builder start = ManagerMessage.newBuilder();
        start.getCommandBuilder().getStartVmBuilder().setVmId("v1").setRun(4);

        String signature = signer.sign(start.build()).getCommand().getStartVm().getSignature();

        OwnershipRecord moved = new OwnershipRecord("v1", 5, "h2", 4, signature);
        assertThat(OwnershipRecord.decode(moved.encode())).isEqualTo(new Decoded.Present<>(moved));
        assertThat(moved.signedBy(key)).isTrue();
        assertThat(List.of(
                        new OwnershipRecord("v1", 5, "h2", 5, signature),
                        new OwnershipRecord("v2", 4, "h2", 4, signature)))
                .noneMatch(forged -> forged.signedBy(key));
    }
}

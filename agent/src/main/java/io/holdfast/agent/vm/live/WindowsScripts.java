package io.holdfast.agent.vm.live;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The PowerShell commands by which a Windows guest runs a program or replaces a file. Each is one line of ASCII without
 * a double quotation mark, so neither the command line nor a code page changes it. The scripts for files use only what
 * PowerShell allows under application control.
 */
final class WindowsScripts {
    /** Where PowerShell is old or constrained, the program runs without a limit. */
    private static final String LIMIT_OUTPUT = """
            if ($program -match '^[\\w-]+$') {
              $found = @(Get-Command -CommandType Application -Name $program -ErrorAction SilentlyContinue);
              if ($found) { $program = $found[0].Path }
            };
            if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage' -or
                $PSVersionTable.PSVersion.Major -lt 4) {
              $more = @{}; if ($line) { $more = @{ArgumentList = $line} };
              exit (Start-Process -FilePath $program @more -NoNewWindow -Wait -PassThru).ExitCode
            };
            $start = New-Object Diagnostics.ProcessStartInfo $program, $line;
            $start.UseShellExecute = $false;
            $start.RedirectStandardOutput = $true;
            $start.RedirectStandardError = $true;
            $errors = [Console]::OpenStandardError();
            try { $child = [Diagnostics.Process]::Start($start) } catch {
              $why = [Text.Encoding]::UTF8.GetBytes($program + ': ' + $_.Exception.GetBaseException().Message);
              $errors.Write($why, 0, $why.Length);
              exit 127
            };
            $pipes = [Collections.ArrayList]@(
              @{From = $child.StandardOutput.BaseStream; To = [Console]::OpenStandardOutput()},
              @{From = $child.StandardError.BaseStream; To = $errors});
            foreach ($pipe in $pipes) {
              $pipe.Left = $limit;
              $pipe.Buffer = New-Object byte[] $limit;
              $pipe.Read = $pipe.From.ReadAsync($pipe.Buffer, 0, $pipe.Left)
            };
            while ($pipes.Count) {
              $index = [Threading.Tasks.Task]::WaitAny([Threading.Tasks.Task[]]@($pipes | ForEach-Object { $_.Read }));
              $pipe = $pipes[$index];
              $count = $pipe.Read.Result;
              $pipe.To.Write($pipe.Buffer, 0, $count);
              $pipe.Left -= $count;
              if ($count -and $pipe.Left) { $pipe.Read = $pipe.From.ReadAsync($pipe.Buffer, 0, $pipe.Left) } else {
                $null = $pipe.From.CopyToAsync([IO.Stream]::Null);
                $pipes.RemoveAt($index)
              }
            };
            $child.WaitForExit();
            exit $child.ExitCode
            """;

    /** The part has the former file's access list before it has any content. */
    static final String BEGIN_PART = """
            if (Test-Path -LiteralPath $file -PathType Container) { throw ($file + ' is a folder') };
            $former = Get-Item -LiteralPath $file -Force -ErrorAction SilentlyContinue;
            if ($former.LinkType -eq 'SymbolicLink') { throw ($file + ' is a link; copy to ' + $former.Target) };
            if (Test-Path -LiteralPath $part) { Remove-Item -LiteralPath $part -Force };
            Set-Content -LiteralPath $part -Value '';
            if ($former) { Set-Acl -LiteralPath $part -AclObject (Get-Acl -LiteralPath $file) }
            """;

    /** A forced move deletes its target first. So the former file steps aside, and goes last. */
    static final String END_PART = """
            $aside = $file + '.holdfast-former';
            $replaces = Test-Path -LiteralPath $file;
            if ($replaces) { Move-Item -LiteralPath $file -Destination $aside -Force };
            try { Move-Item -LiteralPath $part -Destination $file } catch {
              if ($replaces) { Move-Item -LiteralPath $aside -Destination $file -Force };
              throw
            };
            if ($replaces) { Remove-Item -LiteralPath $aside -Force -ErrorAction SilentlyContinue }
            """;

    static final String DISCARD_PART = "Remove-Item -LiteralPath $part -Force -ErrorAction SilentlyContinue";

    private WindowsScripts() {}

    /** Runs a program, and drops what it prints past so many bytes on each stream. */
    static List<String> limiting(List<String> program, int limitBytes) {
        String line = program.stream().skip(1).map(WindowsScripts::quote).collect(Collectors.joining(" "));
        return command("$limit = " + limitBytes + "; " + set("program", program.getFirst()) + set("line", line)
                + LIMIT_OUTPUT);
    }

    /** Runs one of the scripts for files. If it fails, it prints what {@link #reason} reads. */
    static List<String> onFile(String script, String file, String part) {
        return command("trap { [uri]::EscapeDataString($_.Exception.Message); exit 1 }; " + set("file", file)
                + set("part", part) + script + "; exit 0");
    }

    static String reason(String output) {
        try {
            return URLDecoder.decode(output.strip(), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notFromTheScript) {
            return output;
        }
    }

    /** PowerShell leaves the standard input to the program. */
    private static List<String> command(String script) {
        String whole = "$ErrorActionPreference = 'Stop'; $ProgressPreference = 'SilentlyContinue'; " + script;
        return List.of(
                "powershell.exe",
                "-NoProfile",
                "-NonInteractive",
                "-InputFormat",
                "None",
                "-Command",
                whole.replaceAll("\\s+", " "));
    }

    private static String set(String variable, String value) {
        String escaped = URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
        return "$" + variable + " = [uri]::UnescapeDataString('" + escaped + "'); ";
    }

    /** For the C runtime, to which backslashes are special only before a quotation mark. cmd.exe wants few of those. */
    private static String quote(String argument) {
        String escaped = argument.replaceAll("(\\\\*)\"", "$1$1\\\\\"");
        return argument.isEmpty() || argument.chars().anyMatch(Character::isWhitespace)
                ? '"' + escaped.replaceFirst("(\\\\+)\\z", "$1$1") + '"'
                : escaped;
    }
}

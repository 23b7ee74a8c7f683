using System.Diagnostics;
using System.Globalization;

namespace Paxos.Node.Tests.Cli;

/// <summary>paxosctl as a process: what only its Program.cs can get wrong.</summary>
public sealed class ProgramTests
{
    // The copy beside the tests lacks the libraries that the tests take from ASP.NET; the one where it was built is
    // whole.
    internal static readonly string Paxosctl = Path.Combine(
        AppContext.BaseDirectory.Replace(
            Path.Combine("tests", "Paxos.Node.Tests"), Path.Combine("cli", "Paxos.Cli"), StringComparison.Ordinal),
        "paxosctl");

    [Fact]
    public async Task Errors_go_to_standard_error_and_set_the_exit_code()
    {
        using var process = Start("frobnicate");

        var output = await process.StandardOutput.ReadToEndAsync().WaitAsync(TimeLimits.Process);
        var error = await process.StandardError.ReadToEndAsync().WaitAsync(TimeLimits.Process);
        await WaitAsync(process);

        Assert.Equal(2, process.ExitCode);
        Assert.Empty(output);
        Assert.StartsWith("paxosctl: Unknown command 'frobnicate'.", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_value_is_read_from_standard_input()
    {
        await using var node = await FakeClientNode.StartAsync();
        using var process = Start(
            "--timeout", "60s", "127.0.0.1", node.Port.ToString(CultureInfo.InvariantCulture),
            "write", "-", "--key", "k");

        await process.StandardInput.WriteAsync("olá");
        process.StandardInput.Close();
        await WaitAsync(process);

        Assert.Equal(0, process.ExitCode);
        Assert.Equal("olá", node.Store.Find("k")!.Value.ToStringUtf8());
    }

    [Fact]
    public async Task A_watch_ends_well_at_an_interrupt()
    {
        await using var node = await FakeClientNode.StartAsync();
        node.Store.Put(null, Google.Protobuf.ByteString.CopyFromUtf8("value"));
        using var process = Start("--timeout", "60s", "--endpoints", node.Endpoint, "watch-values", "--from", "1");
        Assert.EndsWith(
            "\tvalue", await process.StandardOutput.ReadLineAsync().WaitAsync(TimeLimits.Process), StringComparison.Ordinal);

        using var interrupt = Process.Start(
            "/bin/sh", ["-c", "kill -INT \"$1\"", "sh", process.Id.ToString(CultureInfo.InvariantCulture)]);
        await WaitAsync(process);

        Assert.Equal(0, process.ExitCode);
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task Arguments_are_taken_and_printed_byte_for_byte()
    {
        await using var node = await FakeClientNode.StartAsync();
        var paxosctl = $"{Paxosctl} --timeout 60s --endpoints {node.Endpoint}";

        await ShellAsync($"for byte in 376 377; do {paxosctl} put \"$(printf \"a\\\\$byte\")\" \"$byte\"; done");
        var printed = await ShellAsync($"{paxosctl} get a --prefix | od -An -tx1");

        Assert.Equal("376", node.Store.Find("a\u00fe")?.Value.ToStringUtf8());
        Assert.Equal("377", node.Store.Find("a\u00ff")?.Value.ToStringUtf8());
        Assert.Equal("61fe0a3337360a61ff0a3337370a", string.Concat(printed.Where(char.IsAsciiHexDigit)));
    }

    [Fact]
    public async Task The_first_interrupt_ends_what_waits_for_input()
    {
        await using var node = await FakeClientNode.StartAsync();
        using var process = Start("--endpoints", node.Endpoint, "txn", "--interactive");
        Assert.Equal("compares:", await process.StandardOutput.ReadLineAsync().WaitAsync(TimeLimits.Process));

        using var interrupt = Process.Start(
            "/bin/sh", ["-c", "kill -INT \"$1\"", "sh", process.Id.ToString(CultureInfo.InvariantCulture)]);
        await WaitAsync(process);

        Assert.Equal("paxosctl: Interrupted.\n", await process.StandardError.ReadToEndAsync().WaitAsync(TimeLimits.Process));
        Assert.Equal(3, process.ExitCode);
    }

    [Fact]
    public async Task An_input_that_is_closed_is_empty()
    {
        await using var node = await FakeClientNode.StartAsync();
        var paxosctl = $"{Paxosctl} --timeout 60s --endpoints {node.Endpoint}";

        Assert.Equal("128", await ShellAsync($"{paxosctl} put k <&- 2> /dev/null; printf $?"));
        Assert.Equal("0", await ShellAsync($"{paxosctl} write - --key k <&- > /dev/null; printf $?"));

        Assert.Equal(0, node.Store.Find("k")!.Value.Length);
    }

    [Fact]
    public async Task One_command_writes_on_where_the_one_before_has_ended()
    {
        var file = Path.GetTempFileName();

        await ShellAsync($"{{ {Paxosctl} version; {Paxosctl} version; }} > {file}");

        Assert.Equal(2, (await File.ReadAllLinesAsync(file)).Length);
        File.Delete(file);
    }

    [Fact]
    public async Task A_watch_ends_when_its_output_is_closed()
    {
        await using var node = await FakeClientNode.StartAsync();
        node.Store.Put(null, Google.Protobuf.ByteString.CopyFromUtf8("one"));

        // No process reads the further values.
        var watch = ShellAsync($"{Paxosctl} --timeout 60s --endpoints {node.Endpoint} watch-values --from 1 | head -n 1");
        while (!watch.IsCompleted)
        {
            node.Store.Put(null, Google.Protobuf.ByteString.CopyFromUtf8("more"));
            await Task.WhenAny(watch, Task.Delay(TimeSpan.FromMilliseconds(50)));
        }

        Assert.EndsWith("\tone\n", await watch, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_whose_name_is_no_text_is_not_taken_for_another()
    {
        var error = await ShellAsync($"{Paxosctl} snapshot save \"$(printf '/tmp/a\\377')\" 2>&1");

        Assert.Equal("paxosctl: FILE must be text in UTF-8. It is $'/tmp/a\\xff'.\n", error);
    }

    [Fact]
    public async Task A_full_disk_is_reported_in_one_line()
    {
        var error = await ShellAsync($"{Paxosctl} version 2>&1 > /dev/full");

        Assert.Equal("paxosctl: Standard output: No space left on device\n", error);
    }

    // Among the terminal's settings is the one by which its keys say something else to the next program.
    [Fact]
    public async Task A_terminal_gets_text_and_nothing_else()
    {
        await using var node = await FakeClientNode.StartAsync();
        node.Store.Put(Google.Protobuf.ByteString.CopyFromUtf8("k"), Google.Protobuf.ByteString.CopyFromUtf8("\u001b[31mred"));

        var commands = $"{Paxosctl} --timeout 60s --endpoints {node.Endpoint} get k; {Paxosctl} help; {Paxosctl} frob";
        var shown = await ShellAsync($"TERM=xterm script --quiet --command '{commands}' /dev/null");

        Assert.StartsWith("k\r\n\\x1b[31mred\r\n", shown, StringComparison.Ordinal);
        Assert.Contains("Unknown command 'frob'", shown, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', shown);
    }

    private static async Task<string> ShellAsync(string commands)
    {
        using var shell = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", commands])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        var output = await shell.StandardOutput.ReadToEndAsync().WaitAsync(TimeLimits.Process);
        await WaitAsync(shell);
        return output;
    }

    // A shell without job control has its background commands, such as these tests, ignore interrupts, and children inherit that.
    private static Process Start(params string[] arguments) =>
        Process.Start(new ProcessStartInfo("env", ["--default-signal=INT", Paxosctl, .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;

    private static async Task WaitAsync(Process process)
    {
        using var limit = new CancellationTokenSource(TimeLimits.Process);
        await process.WaitForExitAsync(limit.Token);
    }
}

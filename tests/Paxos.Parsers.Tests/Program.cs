using Paxos.Parsers.Tests.Targets;
using SharpFuzz;

// The steps of fuzz.sh, and 'replay' for whoever looks into what it has found.
switch (args)
{
    case ["list"]:
        Console.WriteLine(string.Join('\n', AllTargets.Names));
        return 0;
    case ["samples", var name, var folder] when AllTargets.Names.Contains(name):
        WriteSamples(name, folder);
        return 0;
    case ["instrument", .. var assemblies]:
        Array.ForEach(assemblies, assembly => Fuzzer.Instrument(assembly, IsTraced, Options.Value));
        return 0;
    case ["fuzz", var name] when AllTargets.Names.Contains(name):
        Fuzz(name);
        return 0;
    case ["replay", var name, .. var files] when AllTargets.Names.Contains(name):
        Replay(name, files);
        return 0;
    default:
        Console.Error.WriteLine("Usage: list | samples TARGET FOLDER | instrument ASSEMBLY… | fuzz TARGET | replay TARGET FILE…");
        Console.Error.WriteLine($"The targets are {string.Join(", ", AllTargets.Names)}.");
        return 2;
}

static bool IsTraced(string type) => type.StartsWith("Paxos.", StringComparison.Ordinal);

static void WriteSamples(string name, string folder)
{
    using var target = AllTargets.Create(name);
    Directory.CreateDirectory(folder);
    foreach (var (index, sample) in target.Samples.Index())
    {
        File.WriteAllBytes(Path.Combine(folder, $"sample-{index}"), sample);
    }
}

// Instrumented code writes into memory that exists only once the fuzzer runs, so the target is made at its first input.
static void Fuzz(string name)
{
    var target = new Lazy<ParserTarget>(() => AllTargets.Create(name));
    Fuzzer.OutOfProcess.Run(stream =>
    {
        using var input = new MemoryStream();
        stream.CopyTo(input);
        target.Value.Check(input.ToArray());
    });
}

static void Replay(string name, string[] files)
{
    using var target = AllTargets.Create(name);
    foreach (var file in files)
    {
        Console.Write($"{file}: ");
        Console.WriteLine(target.Check(File.ReadAllBytes(file)) ? "taken" : "refused");
    }
}

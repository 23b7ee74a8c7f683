using Paxos.Bench;
using Paxos.Bench.Overload;
using Paxos.Bench.Systems;

if (args is [AnsweringServer.Option, var port])
{
    await AnsweringServer.RunAsync(port);
    return 0;
}

if (args is [PoliteCaller.Option, var address])
{
    await PoliteCaller.RunAsync(address);
    return 0;
}

try
{
    await new Benchmark(BenchArguments.Parse(args), Console.Error).RunAsync(Console.Out);
    return 0;
}
catch (FormatException wrong)
{
    Console.Error.WriteLine(wrong.Message);
    Console.Error.WriteLine(BenchArguments.Usage);
    return 2;
}
catch (NotSupportedException lacking)
{
    Console.Error.WriteLine(lacking.Message);
    return 1;
}

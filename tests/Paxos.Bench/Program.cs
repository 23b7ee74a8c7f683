using Paxos.Bench;
using Paxos.Bench.Overload;
using Paxos.Bench.Recorded;

if (args is [PoliteCaller.Option, var address])
{
    await PoliteCaller.RunAsync(address);
    return 0;
}

if (args is ["recorded", .. var rest])
{
    return await RecordedLoad.RunAsync(rest);
}

try
{
    return await Benchmark.RunAsync(BenchArguments.Parse(args), Console.Out, Console.Error) ? 0 : 1;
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

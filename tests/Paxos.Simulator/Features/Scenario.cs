using Paxos.Simulator.Running;

namespace Paxos.Simulator.Features;

/// <summary>What a run is made from.</summary>
/// <param name="Seed">It decides all that the features leave open.</param>
/// <param name="Features">What is switched on.</param>
/// <param name="Options">What is taken away.</param>
/// <param name="Trace">Where what happens is noted.</param>
internal sealed record Scenario(ulong Seed, Feature Features, RunOptions Options, Trace Trace)
{
    /// <summary>Whether the features are drawn or given. A preset instead tunes its workload and its faults to its one subject.</summary>
    public bool IsMixed => Options.Features is not null || Preset.Of(Seed) == Preset.Mixed;

    /// <summary>The scenario of a seed.</summary>
    public static Scenario Of(ulong seed, RunOptions options, Trace trace) =>
        new(seed, options.Features ?? Preset.Of(seed).Features ?? FeatureDraw.Of(seed), options, trace);

    /// <summary>Whether at least one of the features is on.</summary>
    public bool Has(Feature anyOf) => (Features & anyOf) != Feature.None;

    /// <summary>Sets the run up.</summary>
    public ISeededRun Start() => this switch
    {
        { IsMixed: false } when Preset.Of(Seed).Script is { } script => script(this),
        _ when Has(FeatureDraw.OfLifecycle) => new Lifecycle.LifecycleRun(this),
        _ when Has(Feature.Faults) => new FaultRun(this),
        _ => new SlowRun(this),
    };
}

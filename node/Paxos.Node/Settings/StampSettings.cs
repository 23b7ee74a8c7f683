using Paxos.Primitives;

namespace Paxos.Node.Settings;

/// <summary>The settings with which a node refuses a volume that its host has replaced.</summary>
internal static class StampSettings
{
    public static Setting Stamp { get; } = new(
        "volume-stamp",
        "volume@choice.epoch",
        null,
        new("a volume's name and two whole numbers, such as acceptor1@0.0", text => VolumeStamp.Parse(text) is not null),
        "Names the volume of the data folder. The node refuses to start if its host has a later stamp. A Swarm deployment sets it")
    {
        DefaultText = "none",
    };

    public static Setting Folder { get; } = new(
        "stamps", "folder", "/stamps", SettingRule.NotEmpty, "Where the nodes of one cluster and host keep their last volume-stamp");

    public static IReadOnlyList<Setting> All { get; } = [Stamp, Folder];

    /// <summary>Returns null for a node without a stamp.</summary>
    public static StampOptions? Bind(GivenSettings settings) =>
        VolumeStamp.Parse(settings.Optional(Stamp)) is { } own ? new(settings.Text(Folder), own) : null;
}

internal sealed record StampOptions(string Folder, VolumeStamp Own);

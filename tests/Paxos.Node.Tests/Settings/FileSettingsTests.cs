using System.Text;
using Paxos.Node.Settings;

namespace Paxos.Node.Tests.Settings;

/// <summary>A settings file as people save it.</summary>
public sealed class FileSettingsTests : IDisposable
{
    private const string Text = "---\n# the first node\nname: a1\nwebPort: 8004\n---\n# the end\n";

    private readonly string path = Path.GetTempFileName();

    public void Dispose() => File.Delete(path);

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-32BE")]
    public void It_is_read_in_each_encoding_with_any_line_ends_and_empty_documents(string encoding)
    {
        File.WriteAllText(path, Text.ReplaceLineEndings("\r\n"), Encoding.GetEncoding(encoding));
        var errors = new SettingErrors();

        var settings = FileSettings.Read(path, errors);

        Assert.Empty(errors.Messages);
        Assert.Equal(["a1", "8004"], settings!.Select(setting => Assert.Single(setting.Items)));
    }

    [Fact]
    public void A_byte_that_is_no_text_is_reported_with_its_place()
    {
        File.WriteAllBytes(path, Encoding.Latin1.GetBytes("name: a1\ndata: /dados/é\n"));

        Assert.StartsWith(
            $"{path}, line 2, column 14: This is not UTF-8 text.",
            MistakeOf(path),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_path_without_a_file_and_a_file_that_is_too_long_are_reported()
    {
        Assert.Equal("config must be a file that can be read. It is \"/tmp\": that is a folder.", MistakeOf("/tmp"));
        Assert.Equal("config must be a file of at most 1048576 bytes. '/dev/zero' has more.", MistakeOf("/dev/zero"));
    }

    private static string MistakeOf(string file)
    {
        var errors = new SettingErrors();

        Assert.Null(FileSettings.Read(file, errors));

        return Assert.Single(errors.Messages);
    }
}

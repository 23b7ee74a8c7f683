using System.Text;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Node.Tests.Disk;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Points in time, URLs and the files with secrets, as people write them.</summary>
public sealed class ArchiveInputTests : IDisposable
{
    private const string Key = "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=";

    private static readonly DateTimeOffset Now = new(2026, 12, 18, 14, 0, 0, TimeSpan.Zero);

    // Central Europe, without the machine's files.
    private static readonly TimeZoneInfo Zone = TimeZoneInfo.CreateCustomTimeZone("CET", TimeSpan.FromHours(1), "", "", "",
    [
        TimeZoneInfo.AdjustmentRule.CreateAdjustmentRule(
            DateTime.MinValue, DateTime.MaxValue.Date, TimeSpan.FromHours(1), LastSunday(3, hour: 2), LastSunday(10, hour: 3)),
    ]);

    private readonly ScratchFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("2026-12-18T13:05:00Z", "2026-12-18T13:05:00Z")]
    [InlineData("2026-12-18 14:05", "2026-12-18T13:05:00Z")]
    [InlineData("2026-07-01 14:05:07", "2026-07-01T12:05:07Z")]
    [InlineData("2026-10-25 02:30 +02:00", "2026-10-25T00:30:00Z")]
    [InlineData(" Yesterday  9:05 ", "2026-12-17T08:05:00Z")]
    [InlineData("yesterday 2pm", "2026-12-17T13:00:00Z")]
    [InlineData("12:05 AM", "2026-12-17T23:05:00Z")]
    [InlineData("2026-10-25 02:30 CEST", "2026-10-25T00:30:00Z")]
    [InlineData("10 minutes ago", "2026-12-18T13:50:00Z")]
    [InlineData("1h30m ago", "2026-12-18T12:30:00Z")]
    [InlineData("1 week ago", "2026-12-11T14:00:00Z")]
    [InlineData("1 day 2 hours ago", "2026-12-17T12:00:00Z")]
    [InlineData("2 weeks, 1 day and 5 minutes ago", "2026-12-03T13:55:00Z")]
    [InlineData("1d12h ago", "2026-12-17T02:00:00Z")]
    [InlineData("2 days ago", "2026-12-16T14:00:00Z")]
    public void A_moment_is_read_in_the_local_zone(string text, string moment) =>
        Assert.Equal(moment, Moment.Format(Moment.Parse(text, Now, Zone)));

    [Theory]
    [InlineData("2026-12-17 14:05:00+00")]
    [InlineData("2026-12-17 11:05:00.123456-03")]
    [InlineData("2026-12-17 14:05:00 +0000 UTC")]
    [InlineData("2026-12-17 15:05:00.123456789 +0100 CET m=+0.012")]
    [InlineData("2026-12-17 11:05:00 -0300 -03")]
    [InlineData("Thu Dec 17 14:05:00 UTC 2026")]
    [InlineData("Thu Dec 17 09:05:00 AM EST 2026")]
    [InlineData("Thu Dec 17 11:05:00 -03 2026")]
    [InlineData("Thu Dec 17 19:35:00 2026 +0530")]
    [InlineData("Thu, 17 Dec 2026 14:05:00 GMT")]
    [InlineData("Thu 2026-12-17 15:05:00 CET")]
    [InlineData("Thu Dec 17 2026 15:05:00 GMT+0100 (Central European Standard Time)")]
    [InlineData("Thursday, December 17, 2026 at 3:05 p.m.")]
    [InlineData("[17/Dec/2026:14:05:00 +0000]")]
    [InlineData("2026-12-17T15:05+01:00[Europe/Berlin]")]
    [InlineData("2026-12-17 15:05:00,123")]
    [InlineData("2026/12/17 15:05:00")]
    [InlineData("20261217T140500Z")]
    [InlineData("17.12.2026 15:05")]
    [InlineData("12/17/2026, 3:05:00 PM")]
    [InlineData("2026-12-17 3:05 PM")]
    [InlineData("Dec 17, 2026 @ 15:05:00.000")]
    [InlineData("2026-12-17 16:05 (UTC+02:00)")]
    [InlineData("December 17, 2026, 09:05:00 (UTC-05:00)")]
    [InlineData("2026-12-17 14:05 (UTC)")]
    [InlineData("1797516300")]
    [InlineData("@1797516300.25")]
    [InlineData("1797516300250")]
    [InlineData("1797516300250000000")]
    public void A_moment_is_read_as_logs_and_programs_print_it(string text) =>
        Assert.Equal("2026-12-17T14:05:00Z", Moment.Format(Moment.Parse(text, Now, Zone)));

    [Theory]
    [InlineData("2026-10-25 02:30", "occurs twice in CET. Add the offset that you mean: +01:00 or +02:00")]
    [InlineData("2026-03-29 02:30", "the clocks skipped it")]
    [InlineData("01/02/2026 10:00", "may be on 2026-02-01 or on 2026-01-02")]
    [InlineData("Dec 17 14:05:00", "is not a point in time. Give year, month, day and time")]
    [InlineData("Monday 14:05", "is not a point in time")]
    [InlineData("2026-12-17 14:05 UTC+1", "is not a point in time")]
    [InlineData("20261217", "is not a point in time")]
    [InlineData("2026-12-17 14:05 CST", "is unknown or ambiguous")]
    [InlineData("2026-12-17 14:05 +25", "must have an offset from")]
    [InlineData("2026-12-17 14:05 AM", "is not a valid date")]
    [InlineData("Mon Dec 17 14:05:00 UTC 2026", "is not a valid date")]
    [InlineData("2026-12-18", "is not a point in time")]
    [InlineData("2026-02-30 10:00", "is not a valid date")]
    [InlineData("2026-12-18 15:01", "is in the future")]
    [InlineData("and ago", "'and ago'")]
    [InlineData("1,5 hours ago", "'1,5 hours ago'")]
    [InlineData("99999999999 weeks ago", "'99999999999 weeks ago'")]
    [InlineData("2026-12-17 14:05 Europe/Atlantis", "zone Europe/Atlantis")]
    [InlineData("3 months ago", "has no duration")]
    public void A_moment_that_is_none_or_two_is_refused(string text, string words) =>
        Assert.Contains(words, Assert.Throws<BackupException>(() => Moment.Parse(text, Now, Zone)).Message, StringComparison.Ordinal);

    // It needs the machine's time zone database, which a container may lack.
    [Theory]
    [Trait("Area", "node")]
    [InlineData("2026-12-17 15:05 Europe/Berlin", "2026-12-17T14:05:00Z")]
    [InlineData("2026-07-01 10:05 (America/New_York)", "2026-07-01T14:05:00Z")]
    [InlineData("yesterday 11:05 America/Argentina/Buenos_Aires", "2026-12-17T14:05:00Z")]
    public void A_moment_is_read_in_the_zone_that_it_names(string text, string moment) =>
        Assert.Equal(moment, Moment.Format(Moment.Parse(text, Now, TimeZoneInfo.Utc)));

    [Theory]
    [InlineData("file:///var/my%20backups/", "/var/my backups")]
    [InlineData("s3://b/orders", "s3://b/orders/")]
    [InlineData("s3://b?region=eu-west-1&endpoint=http://s3:9000", "s3://b/?endpoint=http://s3:9000&region=eu-west-1")]
    [InlineData("s3://b?addressing=virtual&region=x", "s3://b/?region=x&addressing=virtual")]
    [InlineData("s3://b?addressing=host", null)]
    [InlineData("s3:/b", null)]
    [InlineData("gs://b", null)]
    [InlineData("s3://b?endpoint=http://ann:secret@s3", null)]
    public void A_URL_has_one_form_or_is_refused(string text, string? url) => Assert.Equal(url, ArchiveLocation.Parse(text)?.ToString());

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void Files_with_a_byte_order_mark_comments_and_carriage_returns_are_read(string encoding)
    {
        File.WriteAllText(folder.Sub("keys"), $"# new\r\n{Key}  # since May\r\n\r\nnone", Encoding.GetEncoding(encoding));

        Assert.Equal([Convert.FromBase64String(Key), null], ArchiveKeys.Read(folder.Sub("keys")).Keys);
    }

    [Fact]
    public void A_wrong_key_is_refused_by_its_line_and_not_quoted()
    {
        File.WriteAllText(folder.Sub("keys"), $"{Key}\nhunter2\n");

        var refusal = Assert.Throws<BackupException>(() => ArchiveKeys.Read(folder.Sub("keys"))).Message;

        Assert.StartsWith("Line 2 of", refusal, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", refusal, StringComparison.Ordinal);
    }

    private static TimeZoneInfo.TransitionTime LastSunday(int month, int hour) =>
        TimeZoneInfo.TransitionTime.CreateFloatingDateRule(DateTime.MinValue.AddHours(hour), month, 5, DayOfWeek.Sunday);
}

using Qingjian.Platform.Files.Media;
using Qingjian.Registry.Cameras;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Cameras;

public sealed class TrimRecordingsTests : IDisposable
{
    private static readonly DateTimeOffset Day = new(2026, 11, 18, 0, 0, 0, TimeSpan.Zero);
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();

    [Theory]
    [InlineData(0, 300, true, "1234")]
    [InlineData(3, 300, true, "134")]
    [InlineData(0, 150, true, "14")]
    [InlineData(0, 300, false, "1")]
    public void The_oldest_recordings_of_cameras_go_first_and_those_of_calls_stay(int oldestHour, long maxBytes, bool room, string left)
    {
        WriteHourly("call-a-field", "camera-b", "camera-a", "camera-b");
        TrimRecordings.Trim(folder.FullName, Day.AddHours(oldestHour), maxBytes, () => room);
        HoursLeft().ShouldBe(left);
    }

    [Theory]
    [InlineData(300, true, "1234")]
    [InlineData(250, true, "134")]
    [InlineData(300, false, "14")]
    public void Recordings_of_calls_give_way_except_for_their_last_minutes(long maxBytes, bool room, string left)
    {
        WriteHourly("camera-a", "call-b-field", "call-a-field", "call-b-field");
        EraseCallRecordings.Trim(folder.FullName, Day.AddHours(4).AddMinutes(2), maxBytes, () => room);
        HoursLeft().ShouldBe(left);
    }

    public void Dispose() => folder.Delete(recursive: true);

    private void WriteHourly(params string[] paths)
    {
        for (var hour = 1; hour <= paths.Length; hour++)
        {
            var file = Path.Combine(folder.CreateSubdirectory(paths[hour - 1]).FullName, $"{hour}.mp4");
            File.WriteAllBytes(file, new byte[100]);
            File.SetLastWriteTimeUtc(file, Day.AddHours(hour).UtcDateTime);
        }
    }

    private string HoursLeft() => string.Concat(folder.GetFiles("*", SearchOption.AllDirectories).Select(file => file.Name[0]).Order());
}

using Qingjian.Platform.Files;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Files;

public sealed class FilePartsTests : IDisposable
{
    private static readonly string Upload = new('a', 64);
    private readonly string folder = Directory.CreateTempSubdirectory("qj-parts").FullName;

    private FileParts Parts => new(folder, TimeProvider.System);

    [Fact]
    public async Task Parts_come_in_any_order_and_twice_and_are_read_as_one()
    {
        Parts.ListParts(Upload).ShouldBeEmpty();
        await Task.WhenAll(
            Enumerable.Range(0, 24).Select(each => Task.Run(() => Parts.Put(Upload, 11 - (each / 2), new[] { (byte)(11 - (each / 2)) }, default)))
        );
        await File.WriteAllTextAsync(Path.Combine(folder, FileParts.Folder, Upload, ".torn"), "half");
        Parts.ListParts(Upload).ShouldBe(Enumerable.Range(0, 12));

        using var joined = new MemoryStream();
        await using (var parts = Parts.Open(Upload, 12))
            await parts.CopyToAsync(joined);
        joined.ToArray().ShouldBe(Enumerable.Range(0, 12).Select(each => (byte)each));
        Parts.Delete(Upload);
        Parts.Delete(Upload);
        Parts.ListParts(Upload).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(29, 1)]
    [InlineData(31, 0)]
    public async Task An_upload_is_removed_after_thirty_days_without_a_part(int days, int left)
    {
        await Parts.Put(Upload, 0, new byte[1], default);
        var upload = new DirectoryInfo(Path.Combine(folder, FileParts.Folder, Upload));
        upload.LastWriteTimeUtc = upload.LastWriteTimeUtc.AddDays(-days);
        await new ForgetAbandonedParts(Parts).Run(default);
        Parts.ListParts(Upload).Count.ShouldBe(left);
    }

    [Fact]
    public void A_name_that_is_not_hexadecimal_is_no_upload() => Should.Throw<ArgumentException>(() => Parts.ListParts(new string('z', 64)));

    public void Dispose() => Directory.Delete(folder, recursive: true);
}

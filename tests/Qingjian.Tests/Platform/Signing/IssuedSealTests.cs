using System.IO.Compression;
using System.Text;
using ImageMagick;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Documents.Signing.Keys;
using Qingjian.Platform.Documents.Stamping;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Platform.Signing.SigningScene;

namespace Qingjian.Tests.Platform.Signing;

public sealed class IssuedSealTests
{
    private static readonly ISigningKey User = Key(KeyAlgorithm.Sm2);
    private static readonly MockSealMaker Province = new(User.Certificate.Own);

    [Theory]
    [InlineData(1, false)]
    [InlineData(4, false)]
    [InlineData(4, true)]
    [InlineData(5, false)]
    public async Task Each_version_is_read_serves_only_its_users_in_its_term_and_is_embedded_unchanged(int version, bool byDigest)
    {
        var file = await (Province with { Version = version, ByDigest = byDigest }).Issue();
        var seal = Value(IssuedSeal.Read(Encoding.ASCII.GetBytes(Convert.ToBase64String(file, Base64FormattingOptions.InsertLineBreaks))));

        (seal.View.Code, seal.View.Name, seal.View.SelfMade).ShouldBe((MockSealMaker.Code, MockSealMaker.Name, false));
        seal.CheckUsableAt(Now, User.Certificate).ShouldBeNull();
        seal.CheckUsableAt(Now, Province.Maker.Certificate)!.Code.ShouldBe("seal-certificate-unlisted");
        seal.CheckUsableAt(Now.AddYears(-2), User.Certificate)!.Code.ShouldBe("seal-early");
        seal.CheckUsableAt(Now.AddYears(14), User.Certificate)!.Message.ShouldContain("2040年1月1日8时00分到期");
        var ofd = Value(await OfdSignature.Sign(Plain("ofd"), User, Mark with { Issued = seal.File }, Now, default));
        SignedFile.Check(ofd).SignedAt.ShouldBe(Now);
        Part(ofd, "Seal.esl").ShouldBe(file);
        Part(ofd, "SignedValue.dat").AsSpan().IndexOf((byte[])[2, 1, (byte)version, .. file]).ShouldBePositive();
    }

    [Fact]
    public async Task The_maker_has_to_have_signed_it_before_his_certificate_expired()
    {
        var file = await Province.Issue();
        file[file.AsSpan().IndexOf(Encoding.ASCII.GetBytes(MockSealMaker.Code))]++;
        Why(IssuedSeal.Read(file)).Code.ShouldBe("seal-maker-signature");
        Why(IssuedSeal.Read(await MadeBy(2020, 2024))).Code.ShouldBe("seal-maker-certificate");
        IssuedSeal.Read(await MadeBy(2026, 2030)).Fault().ShouldBeNull();
        Value(IssuedSeal.Read(await MadeBy(2020, 2026))).CheckUsableAt(Now, User.Certificate).ShouldBeNull();

        static Task<byte[]> MadeBy(int from, int until) => (Province with { Maker = Key(KeyAlgorithm.Sm2, from, until) }).Issue();
    }

    [Fact]
    public async Task A_self_made_seal_stays_one_when_it_is_imported()
    {
        Value(IssuedSeal.Read(Part(Value(await Seal("ofd", User)), "Seal.esl"))).View.SelfMade.ShouldBeTrue();
        var key = StoredKey.Make(KeyAlgorithm.Sm2);
        var unknown = Province with { Maker = new VerifiedKey(key.CreateTrialCertificate("某人", Now.AddYears(-2)), key.Signer) };
        Value(IssuedSeal.Read(await unknown.Issue())).View.SelfMade.ShouldBeTrue();
    }

    [Fact]
    public async Task Other_files_are_refused()
    {
        var file = await Province.Issue();
        byte[] nested = [.. Enumerable.Repeat<byte[]>([0x30, 0x80], 200_000).SelectMany(pair => pair)];
        byte[][] others =
        [
            [],
            file[..^1],
            nested,
            Mark.Png,
            Authority.GetEncoded(),
            Plain("ofd"),
            await (Province with { Version = 6 }).Issue(),
        ];
        foreach (var other in others)
            Why(IssuedSeal.Read(other)).Code.ShouldBe("seal-file");
    }

    [Fact]
    public async Task The_picture_takes_the_stated_shape_and_has_a_transparent_ground()
    {
        using var picture = new MagickImage(SealPicture.FromIssuedSeal(Value(IssuedSeal.Read(await Province.Issue())), 45)!.Png);
        using var pixels = picture.GetPixels();

        ((double)picture.Width / picture.Height).ShouldBe(1.5, 0.01);
        Convert.ToHexString(pixels.ToByteArray(9, 9, 1, 1, "RGBA")!).ShouldBe("FF0000FF");
        Convert.ToHexString(pixels.ToByteArray(9, 320, 1, 1, "A")!).ShouldBe("00");
    }

    internal static byte[] Part(byte[] ofd, string name)
    {
        using var zip = new ZipArchive(new MemoryStream(ofd));
        var entry = zip.Entries.Single(each => each.Name == name);
        using var reader = new BinaryReader(entry.Open());
        return reader.ReadBytes((int)entry.Length);
    }
}

using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Tree;
using Qingjian.Platform.Files.EvidenceLog.Suites;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>The keys that sign the log: numbered, and made on first start. After a change of key the old one signs beside the new one for a day. Each
/// signs twice: with ECDSA, which any browser checks, and with Ed25519, which witnesses of the C2SP standard ask for. The tree in
/// SM3 is signed with SM2 too, so that it can be checked by national algorithms alone.</summary>
internal sealed class LogKeys(IKeyShelf shelf)
{
    private const int SeedBytes = 32;
    private static readonly TimeSpan KeyOverlap = TimeSpan.FromDays(1);

    /// <summary>The trees of the log, each with the keys that sign now and all keys that ever did.</summary>
    /// <exception cref="UnauthorizedAccessException">Others may read a key file.</exception>
    /// <exception cref="CryptographicException">A key file is damaged.</exception>
    public IReadOnlyList<LogTree> BuildTrees(string origin, bool sm3, DateTimeOffset now)
    {
        var storedOrigin = ResolveOrigin(origin);
        if (ListKeyNumbers().Count == 0)
            CreateKey(1, now);
        var trees = new List<LogTree> { BuildTree(Sha256TreeHash.Instance, storedOrigin, now) };
        if (sm3)
            trees.Add(BuildTree(Sm3TreeHash.Instance, storedOrigin + "/sm3", now));
        return trees;
    }

    /// <summary>Whether there is no key at all.</summary>
    public bool AreMissing => ListKeyNumbers().Count == 0;

    /// <summary>The time until which the old and the new key both sign; null when only one key signs.</summary>
    public DateTimeOffset? FindOverlapEnd(DateTimeOffset now) =>
        ListKeyNumbers() is { Count: > 1 } numbers && ReadCreationTime(numbers.Max()) + KeyOverlap is var until && until > now ? until : null;

    /// <summary>Makes the next key and returns its public half. It signs once the log is opened anew.</summary>
    public NoteKey CreateNextKey(string origin, DateTimeOffset now)
    {
        var number = ListKeyNumbers().Max() + 1;
        CreateKey(number, now);
        using var signer = EcdsaP256Signer.FromPem(ResolveOrigin(origin), shelf.Read(NameOf(number)));
        return signer.Key;
    }

    /// <summary>The verifier for a key's signatures; null for a kind of key that this program does not sign with.</summary>
    public static INoteVerifier? VerifierOf(NoteKey key) => EcdsaP256Verifier.For(key) ?? (INoteVerifier?)Ed25519Verifier.For(key) ?? Sm2Verifier.For(key);

    // The name that a log was created with is stored beside its keys, so that a later change of the setting does not look like another log.
    private string ResolveOrigin(string configured)
    {
        if (!shelf.Names.Contains("origin"))
            shelf.Add("origin", configured);
        return shelf.Read("origin").Trim();
    }

    private LogTree BuildTree(ITreeHash hash, string origin, DateTimeOffset now)
    {
        var pems = ListKeyNumbers().Order().Select(number => shelf.Read(NameOf(number))).ToList();
        List<List<INoteSigner>> suites =
        [
            [.. pems.Select(pem => EcdsaP256Signer.FromPem(origin, pem))],
            [.. pems.Select(pem => new Ed25519Signer(origin, DeriveSeed(pem, "ed25519")))],
        ];
        if (hash is Sm3TreeHash)
            suites.Add([.. pems.Select(pem => Sm2Signer.FromSeed(origin, DeriveSeed(pem, "sm2")))]);
        var signerCount = FindOverlapEnd(now) is null ? 1 : 2;
        return new LogTree(
            hash,
            origin,
            [.. suites.SelectMany(keys => keys.TakeLast(signerCount))],
            [.. suites.SelectMany(static keys => keys).Select(static key => VerifierOf(key.Key)!)]
        );
    }

    // The further keys are derived from the first: one file holds all, and older installations have them too.
    private static byte[] DeriveSeed(string pem, string suite)
    {
        using var key = ECDsa.Create();
        key.ImportFromPem(pem);
        var secret = key.ExportParameters(includePrivateParameters: true).D!;
        return HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, SeedBytes, info: Encoding.ASCII.GetBytes($"qingjian evidence log {suite}"));
    }

    private void CreateKey(int number, DateTimeOffset now)
    {
        shelf.Add(NameOf(number, "since"), now.ToString("O", CultureInfo.InvariantCulture));
        using var signer = EcdsaP256Signer.Create("new");
        shelf.Add(NameOf(number), signer.ExportPem());
    }

    private List<int> ListKeyNumbers() =>
        [.. from name in shelf.Names where name.Length == 8 && name[4..] == ".pem" select int.Parse(name.AsSpan(0, 4), CultureInfo.InvariantCulture)];

    private DateTimeOffset ReadCreationTime(int number) =>
        DateTimeOffset.Parse(shelf.Read(NameOf(number, "since")), CultureInfo.InvariantCulture, DateTimeStyles.RoundtripKind);

    private static string NameOf(int number, string ending = "pem") => string.Create(CultureInfo.InvariantCulture, $"{number:0000}.{ending}");
}

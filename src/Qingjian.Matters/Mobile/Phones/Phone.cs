namespace Qingjian.Matters.Mobile.Phones;

internal enum PhoneState
{
    [Label("在用", Tone.Good)]
    InUse,

    [Label("已报失", Tone.Bad)]
    Lost,
}

/// <summary>An officer's phone, known by the key that it signs with.</summary>
[TamperEvident("phone", nameof(Id))]
internal sealed class Phone : IStateful<PhoneState>
{
    public static readonly StateMachine<Phone, PhoneState> Table = new StateMachine<Phone, PhoneState>("phone", "执法手机")
        .UserAction<ReasonRequest>("lose", "报失", Permission.HandleTasks, Transition.From(PhoneState.InUse).To(PhoneState.Lost), CheckMayReportLoss)
        .UserAction<ReasonRequest>("find", "已找回", Permission.DispatchTasks, Transition.From(PhoneState.Lost).To(PhoneState.InUse));

    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string PersonId { get; init; }
    public required string PersonName { get; init; }

    /// <summary>What its browser says it is, e.g. iPhone.</summary>
    public required string Name { get; init; }

    /// <summary>ECDSA P-256, SubjectPublicKeyInfo in base64.</summary>
    public required string PublicKey { get; init; }
    public DateTimeOffset EnrolledAt { get; init; }
    public PhoneState State { get; set; }
    public long Version { get; set; }

    /// <summary>The person who enrolled the phone, or the person to whom that account has since been joined.</summary>
    public async Task<(string PersonId, string Name)> FindOwner(IPostHolders holders, CancellationToken ct) =>
        (await holders.ListJoinedAccounts(ct)).GetValueOrDefault(PersonId, (PersonId, PersonName));

    public InboxSummary DescribeForInbox() => new("phone", "执法手机", $"{PersonName}的{Name}", PersonName, State.InChinese(), $"/phones/{Id}");

    /// <summary>Whether this phone made the signature (r and s, base64) over the text in UTF-8.</summary>
    public bool HasSigned(string text, string signature)
    {
        Span<byte> bytes = stackalloc byte[64];
        using var key = TryImportKey(PublicKey)!;
        return Convert.TryFromBase64String(signature, bytes, out _) && key.VerifyData(Encoding.UTF8.GetBytes(text), bytes, HashAlgorithmName.SHA256);
    }

    /// <summary>Imports a public key; null if the text is not a valid key of this kind.</summary>
    public static ECDsa? TryImportKey(string publicKey)
    {
        var key = ECDsa.Create();
        try
        {
            key.ImportSubjectPublicKeyInfo(Convert.FromBase64String(publicKey), out _);
            if (key.KeySize == 256)
                return key;
        }
        catch (Exception fault) when (fault is FormatException or CryptographicException) { }
        key.Dispose();
        return null;
    }

    private static Refusal? CheckMayReportLoss(Phone phone, Caller caller) =>
        caller.Is(phone.PersonId) || caller.May(Permission.DispatchTasks) ? null : Refusal.OfCaller("phone-of-other", "手机由本人或派发任务的负责人报失。");
}

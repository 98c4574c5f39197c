using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures;

/// <summary>Whether the party signed for a measure on the spot.</summary>
internal enum PartyPresence
{
    [Label("当事人到场并签名")]
    Signed,

    [Label("当事人到场，拒绝签名")]
    Refused,

    [Label("当事人未到场")]
    Absent,
}

/// <summary>Who was there when a measure was carried out.</summary>
/// <param name="Presence">Whether the party signed.</param>
/// <param name="Attendee">Who attended for the party; null if nobody came.</param>
/// <param name="Witness">见证人.</param>
internal sealed record OnSite(PartyPresence Presence, string? Attendee, string? Witness)
{
    /// <summary>Returns a refusal if the attendee or a required witness is missing, otherwise null.</summary>
    public Refusal? CheckSignatures(string article) =>
        Presence != PartyPresence.Absent && string.IsNullOrWhiteSpace(Attendee)
            ? Refusal.OfField("no-attendee", "attendee", $"清单须由当事人签名或者盖章（{article}），请填写到场的当事人或者其受委托人。")
        : Presence != PartyPresence.Signed && string.IsNullOrWhiteSpace(Witness)
            ? Refusal.OfField("no-witness", "witness", $"当事人不到场或者拒绝签名的，须注明并邀请见证人签名（{article}），请填写见证人。")
        : null;

    /// <summary>Why a measure cannot have been carried out at this instant, or null.</summary>
    public static Refusal? CheckTime(CaseWork work, DateTimeOffset at) =>
        at > work.Now || at < BeijingTime.StartOf(work.Case.FoundOn)
            ? Refusal.OfField("measure-time", "at", "实施时间应在发现违法行为之后、现在之前，请核对。")
            : null;

    /// <summary>Whether the measure was carried out before the head approved it. One minute is allowed, because users enter the time to the minute.</summary>
    public static bool IsBeforeApproval(DateTimeOffset at, DateTimeOffset? approvedAt) => approvedAt is null || at.AddMinutes(1) < approvedAt;

    public string Describe() =>
        Presence.InChinese()
        + (Presence == PartyPresence.Absent ? "" : $"（{Attendee!.Trim()}）")
        + (string.IsNullOrWhiteSpace(Witness) ? "" : $"；见证人：{Witness.Trim()}");

    /// <summary>Builds the signature lines for the attendee, the witness and the two officers.</summary>
    public SignatureLines BuildSignatureLines(Case caseFile) =>
        new([
            Presence == PartyPresence.Signed ? $"当事人（{Attendee!.Trim()}）签名或者盖章：" : $"注明：{Presence.InChinese()}。",
            .. string.IsNullOrWhiteSpace(Witness) ? Array.Empty<string>() : [$"见证人（{Witness.Trim()}）签名："],
            .. caseFile.Investigators.Select(officer => $"执法人员（{officer.Name}）签名："),
        ]);
}

using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Complaints;

/// <summary>Keeps the informant's identity out of a complaint: out of what he sent, and out of what the office writes on it later.</summary>
internal sealed class SealInformant(MattersDb db, SecretBox secrets, InformantMasks masks)
{
    /// <summary>Masks every text of a complaint; the next commit stores the originals.</summary>
    public static Complaint MaskTexts(MattersDb db, Complaint one, InformantMask mask)
    {
        (one.Place, one.Text) = (db.Seal(one.Id, "地点", one.Place, mask), db.Seal(one.Id, "经过", one.Text, mask));
        (one.Remark, one.CalledBack) = (MaskText("评价说明", one.Remark), MaskText("回访", one.CalledBack));
        (one.Reply, one.ExtendedFor) = (MaskText("答复", one.Reply, officePhones: true), MaskText("延期的理由", one.ExtendedFor, officePhones: true));
        List<Appeal> appeals = [.. one.Appeals.Select(appeal => appeal with { Opinion = MaskText("复查、复核意见", appeal.Opinion, officePhones: true) })];
        if (!appeals.SequenceEqual(one.Appeals))
            one.Appeals = appeals;
        return one;

        string? MaskText(string label, string? text, bool officePhones = false) => text is null ? null : db.Seal(one.Id, label, text, mask, officePhones);
    }

    /// <summary>The texts that are masked, each with its label and whether office landlines stay visible in it.</summary>
    public static IEnumerable<(string Label, string Text, bool OfficePhones)> TextsOf(Complaint one)
    {
        (string Label, string? Text, bool OfficePhones)[] texts =
        [
            ("地点", one.Place, false),
            ("经过", one.Text, false),
            ("评价说明", one.Remark, false),
            ("回访", one.CalledBack, false),
            ("答复", one.Reply, true),
            ("延期的理由", one.ExtendedFor, true),
            .. one.Appeals.Select(appeal => ("复查、复核意见", appeal.Opinion, true)),
        ];
        return from each in texts where each.Text is not null select (each.Label, each.Text!, each.OfficePhones);
    }

    /// <summary>Shows on the check page of an import what will be hidden in a cell, and returns the masked text.</summary>
    public static string AnnounceMasking(Cells cells, string title, string text, InformantMask mask, bool officePhones = false)
    {
        var shown = mask.Hide(text, officePhones);
        if (shown != text)
            cells.ReportStored(title, shown, "举报人的姓名、号码和住址已隐去；原文加密保存，查看留痕。");
        return shown;
    }

    /// <summary>Builds the mask from all sealed data about the informant of a stored complaint. Without the keys it uses only the visible texts and is not
    /// <c>Whole</c>, so that work on the complaint can continue.</summary>
    /// <param name="one">The complaint.</param>
    /// <param name="enterpriseId">The firm that it is about; null while that is not known.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<(InformantMask Mask, bool Whole)> LoadMask(Complaint one, string? enterpriseId, CancellationToken ct)
    {
        try
        {
            var informant = await LoadInformant(one, ct);
            var originalTexts = (await db.ListOriginals(one.Id, ct))
                .Where(each => each.Label is "地点" or "经过" || each.Label.EndsWith(InformantSeal.FileLabelSuffix, StringComparison.Ordinal))
                .Select(each => each.Text);
            return (await masks.BuildMask(informant, enterpriseId, one.FileIds, [.. originalTexts, one.Text, one.Place], ct), true);
        }
        catch (CryptographicException)
        {
            return (await masks.BuildMask(("", ""), enterpriseId, one.FileIds, [one.Text, one.Place], ct), false);
        }
    }

    /// <summary>Name and telephone as he gave them; either may be empty.</summary>
    public async Task<(string Name, string Phone)> LoadInformant(Complaint one, CancellationToken ct)
    {
        var person = one.Named ? await db.Set<Informant>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == one.Id, ct) : null;
        return person is null ? ("", "") : (secrets.Open(person.SealedName), secrets.Open(person.SealedPhone));
    }

    /// <summary>Runs after each action.</summary>
    public async Task Run(Complaint entity, UnitOfWork work)
    {
        var (mask, _) = await LoadMask(entity, entity.EnterpriseId, work.Cancellation);
        MaskTexts(db, entity, mask);
        work.AddHistory(mask.Hide(work.Audit.Title));
        if (work.Audit.Reason is { } reason)
            work.WithReason(mask.Hide(reason));
    }
}

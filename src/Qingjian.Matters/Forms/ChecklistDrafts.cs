using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Forms;

/// <summary>Logic shared by the import and the editor: turns a form into a draft, and lists what a draft still lacks.</summary>
internal sealed class ChecklistDrafts(MattersDb db, Rulebook book, IDivisions divisions)
{
    public KnownCodes Codes => new(book, divisions, db.Today);

    /// <summary>Creates a draft authored by the caller. A form without an id gets a new code.</summary>
    public OwnChecklist CreateDraft(FormDefinition form, string fileId, IReadOnlyList<string> remarks)
    {
        var checklist = new OwnChecklist
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Area = divisions.NameOf(db.Caller.DivisionCode),
            Code = form.Id.Length > 0 ? form.Id : $"CK-{RandomNumberGenerator.GetString("0123456789", 8)}",
            Form = form,
            Remarks = remarks,
            FileId = fileId,
            ImportedBy = db.Caller.PersonId,
            ImportedByName = db.Caller.Name,
            ImportedAt = db.Now,
            State = ChecklistState.Editing,
        };
        SetForm(checklist, form);
        return checklist;
    }

    public void SetForm(OwnChecklist checklist, FormDefinition enteredForm)
    {
        var form = NormalForm.Normalise(enteredForm with { Id = checklist.Code });
        (checklist.Form, checklist.Sha256, checklist.Questions) = (form, DigestOf(form), form.Items.Count);
        checklist.Title = form.Title.Length > 0 ? form.Title : "未命名的清单";
        checklist.Edition = form.Version.Length > 0 ? form.Version : "未定";
        checklist.Industries = form.Industries.Count > 0 ? Codes.DescribeIndustries(form) : "未定";
    }

    public async Task<IReadOnlyList<ChecklistFlaw>> ListFlaws(OwnChecklist checklist, CancellationToken ct)
    {
        var flaws = ChecklistFlaws.ListAll(checklist.Form, Codes).ToList();
        if (await IsEditionTaken(checklist, ct))
            flaws.Insert(0, new(ItemId: null, $"该清单已经有第{checklist.Edition}版，请填写新的版本号"));
        return flaws;
    }

    // A record identifies its checklist by code and edition, so the same code and edition must never stand for different questions.
    public async Task<bool> IsEditionTaken(OwnChecklist checklist, CancellationToken ct)
    {
        var (id, version) = (checklist.Id, checklist.Form.Version);
        return book.ChecklistsOn(db.Today)
                .Any(each => each.Form.Id == checklist.Code && each.Form.Version == version && DigestOf(each.Form) != checklist.Sha256)
            || await db.EditionsOf(checklist.Division, checklist.Code)
                .AnyAsync(each => each.Id != id && each.Edition == version && each.State != ChecklistState.Dropped && each.State != ChecklistState.Editing, ct);
    }

    public static string DigestOf(FormDefinition form) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(form, StoredJson.Options)));
}

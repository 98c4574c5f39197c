using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Forms;

internal enum ChecklistState
{
    [Label("待启用", Tone.Near)]
    Drafted,

    [Label("待生效", Tone.Blue)]
    Scheduled,

    [Label("使用中", Tone.Good)]
    InForce,

    [Label("已替换", Tone.Paused)]
    Replaced,

    [Label("已停用", Tone.Paused)]
    Retired,

    [Label("未采用", Tone.Paused)]
    Dropped,

    [Label("起草中", Tone.Accent)]
    Editing,
}

/// <summary>One edition of a checklist that a bureau wrote itself. Once it was put in force, a change is a further edition of the same code.</summary>
internal sealed class OwnChecklist : IStateful<ChecklistState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The subordinate areas, set when the checklist is put in force: their officers use it, so they may read it.</summary>
    public string Guests { get; set; } = "";

    /// <summary>Name of the division.</summary>
    public required string Area { get; init; }

    /// <summary>The <c>form_id</c> that all its editions share.</summary>
    public required string Code { get; init; }
    public string Title { get; set; } = "";
    public string Edition { get; set; } = "";

    /// <summary>Codes and names, as a list shows them.</summary>
    public string Industries { get; set; } = "";
    public int Questions { get; set; }
    public required FormDefinition Form { get; set; }

    /// <summary>The digest of the form as JSON; a record identifies its checklist by this digest.</summary>
    public string Sha256 { get; set; } = "";

    /// <summary>Notes on where the import departed from the sheet, for the person who puts the checklist in force.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>The uploaded workbook; empty for a checklist that was started on the page.</summary>
    public required string FileId { get; init; }

    /// <summary>The author, who alone may change the checklist and may not put it in force.</summary>
    public required string ImportedBy { get; init; }
    public required string ImportedByName { get; init; }
    public DateTimeOffset ImportedAt { get; init; }

    /// <summary>First Beijing day of use; null for a draft.</summary>
    public DateOnly? FirstDay { get; set; }

    /// <summary>Last day of use; null while none is set. Earlier than <see cref="FirstDay"/> if the checklist was never in force for a whole day.</summary>
    public DateOnly? LastDay { get; set; }
    public ChecklistState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "checklist",
            "检查清单",
            State == ChecklistState.Editing ? Title : $"{Title}（第{Edition}版）",
            ImportedByName,
            State.InChinese(),
            $"/checklists/{Id}",
            State switch
            {
                ChecklistState.Editing => [new InboxEntry("报请启用", ImportedAt) { Permission = Permission.DispatchTasks, People = [ImportedBy] }],
                ChecklistState.Drafted => [new InboxEntry("启用", ImportedAt) { Permission = Permission.ApproveFiling, Except = [ImportedBy] }],
                _ => [],
            }
        );

    public Refusal? CheckAuthor(Caller caller) =>
        caller.Is(ImportedBy) ? null : Refusal.OfCaller("checklist-author", $"该草稿由{ImportedByName}起草。如需继续修改，请复制一份。");
}

using static Qingjian.Matters.Forms.ChecklistState;
using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Matters.Forms;

internal static class ChecklistLife
{
    public static readonly Life<OwnChecklist, ChecklistState> Table = new Life<OwnChecklist, ChecklistState>("checklist", "检查清单")
        .Act<EditChecklist, EditChecklist.Request>("edit", "修改", Permission.DispatchTasks, From(Editing))
        .Act<SubmitChecklist, EmptyRequest>("submit", "报请启用", Permission.DispatchTasks, From(Editing).To(Drafted))
        .Act<EmptyRequest>("reopen", "取回修改", Permission.DispatchTasks, From(Drafted).To(Editing), not: (checklist, caller) => checklist.NotOf(caller))
        .Act<EnactChecklist, EnactChecklist.Request>("enact", "启用", Permission.ApproveFiling, From(Drafted).To(InForce).Or(Scheduled))
        .Act<ReasonRequest>("reject", "不予启用", Permission.ApproveFiling, From(Drafted).To(Dropped))
        .Act<ReasonRequest>("withdraw", "撤回", Permission.DispatchTasks, From(Editing, Drafted).To(Dropped))
        .Act<RetireChecklist, ReasonRequest>("retire", "停用", Permission.ApproveFiling, From(Scheduled, InForce).To(Retired))
        .House<StartChecklist, EmptyRequest>("start", "生效", From(Scheduled).To(InForce))
        .House<ReplaceChecklist, OwnChecklist>("replace", "替换", From(InForce).To(Replaced));
}

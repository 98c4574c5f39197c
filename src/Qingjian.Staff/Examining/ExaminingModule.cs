using Qingjian.Platform.Core.Undo;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Staff.Examining.Bank;
using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Examining.Sittings;

namespace Qingjian.Staff.Examining;

/// <summary>Banks of questions, examinations, and the papers that people sit.</summary>
internal static class ExaminingModule
{
    public static IServiceCollection AddExamining(this IServiceCollection services) =>
        services
            .AddSingleton<AnswerWriter>()
            .AddSingleton(new KindWord(KeepQuestions.Type, "试题"))
            .AddScoped<Banks>()
            .AddScoped<Candidacy>()
            .AddScoped<Grading>()
            .AddScoped<Markers>()
            .AddScoped<IImportKind, ImportQuestions>()
            .AddScoped<UndoRule, UndoQuestions>()
            .AddScoped<IInboxSource, ExamInbox>()
            .AddRecurring<WatchExams>(TimeSpan.FromSeconds(10))
            .AddWorkflow<StaffDb, Exam>(ExamStateMachine.Table)
            .Corrects<Exam>(it =>
                it.RequiresAny(Permission.RunTraining)
                    .Field(x => x.Title)
                    .NotCorrected("题数、分值和时间对所有考生必须相同。如设置有误，请提前结束，重新安排。")
                    .WithdrawnBy("close")
            )
            .AddWorkflow<StaffDb, Sitting>(SittingStateMachine.Table)
            .Corrects<Sitting>(it => it.CorrectedBy("correct").NotWithdrawn("答卷是本人的考试记录。"));

    public static void MapExamining(this IEndpointRouteBuilder app)
    {
        var questions = app.MapGroup("/api/exam-questions").WithTags("examining");
        ListExamQuestions.Map(questions);
        questions.MapPost("/", KeepQuestions.Add).Requires(Permission.RunTraining).WithSummary("新增试题");
        questions.MapPut("/{id}", KeepQuestions.Correct).Requires(Permission.RunTraining).WithSummary("修改试题");
        questions.MapDelete("/{id}", KeepQuestions.Remove).Requires(Permission.RunTraining).WithSummary("删除试题");

        var exams = app.MapGroup("/api/exams").WithTags("examining");
        exams.MapPost("/", SetExam.Handle).Requires(Permission.RunTraining).WithSummary("安排考试");
        exams.MapGet("/{id}/results", ShowResults.Handle).Requires(Permission.RunTraining).WithSummary("考试成绩");
        exams.MapGet("/{id}/own", ShowOwnTraining.ShowOwnStatus).Requires(Permission.ReadPeople).WithSummary("本人参加这场考试的情况");
        exams.MapPost("/{id}/sit", BeginSitting.Handle).Requires(Permission.ReadPeople).WithSummary("开始答卷");
        exams.MapWorkflow(ExamStateMachine.Table, ListExams.Definition);

        var sittings = app.MapGroup("/api/sittings").WithTags("examining");
        ListSittings.Map(sittings);
        sittings.MapDetails(Permission.RunTraining, ListSittings.ToRow);
        sittings.MapGet("/{id}/paper", ShowSitting.Handle).Requires(Permission.ReadPeople).WithSummary("答卷的试题和作答");
        sittings.MapPut("/{id}/answers/{place:int}", SaveAnswer.Handle).Requires(Permission.ReadPeople).WithSummary("保存一道题的答案");
        sittings.MapWorkflow(SittingStateMachine.Table);

        var beside = app.MapGroup("/api").WithTags("examining");
        beside.MapGet("/own-training", ShowOwnTraining.Handle).Requires(Permission.ReadPeople).WithSummary("本人的培训和考试");
        beside.MapGet("/staff-files/{id}/exams", ShowOwnTraining.ListPersonResults).Requires(Permission.ReadPeople).WithSummary("人员的考试记录");
        beside.MapGet("/courses/{id}/analysis", AnalyseBank.Handle).Requires(Permission.RunTraining).WithSummary("课程题库的答题分析");
        beside.MapGet("/training-sessions/{id}/exams", ListExams.ListForSession).Requires(Permission.ReadPeople).WithSummary("培训班的考试");
    }

    public static void Map(ModelBuilder model)
    {
        model.Entity<ExamQuestion>().Property(question => question.Options).AsJson();
        model.Entity<Exam>().Property(exam => exam.Award).AsJson();
        model.Entity<Exam>().Property(exam => exam.Parts).AsJson();
        model.Entity<Sitting>().Property(sitting => sitting.Questions).AsJson();
        model.Entity<DraftAnswer>().HasKey(answer => new { answer.SittingId, answer.Place });
    }
}

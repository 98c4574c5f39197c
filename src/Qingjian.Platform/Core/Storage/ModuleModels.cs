using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Builds the model of each module at its first use. Entity Framework's own source builds one model at a time, so that a logger's packet would wait
/// for the model of the cases. It also keeps each model a second time for its design tools, and validates it at every start, which a test does here.</summary>
internal sealed class ModuleModels(ModelSourceDependencies dependencies) : ModelSource(dependencies)
{
    private static readonly ConcurrentDictionary<(Type Context, bool Postgres), StrongBox<IModel>> Built = new();

    public override IModel GetModel(DbContext context, ModelCreationDependencies modelCreationDependencies, bool designTime)
    {
        if (designTime)
            return base.GetModel(context, modelCreationDependencies, designTime);
        var model = Built.GetOrAdd((context.GetType(), context.Database.IsNpgsql()), _ => new());
        lock (model)
            return model.Value ??= Build(context, modelCreationDependencies);
    }

    private IModel Build(DbContext context, ModelCreationDependencies given)
    {
        var model = CreateModel(context, new NeededConventions(given.ConventionSetBuilder), given.ModelDependencies);
        return given.ModelRuntimeInitializer.Initialize(model, designTime: false);
    }
}

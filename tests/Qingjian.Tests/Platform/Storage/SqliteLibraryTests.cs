using Microsoft.Data.Sqlite;
using Qingjian.Platform.Core.Storage;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

public sealed class SqliteLibraryTests
{
    [Fact]
    public void The_library_that_is_shipped_has_no_reset_fault()
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        Should.NotThrow(() => SqliteLibrary.EnsureFixed(connection.ServerVersion));
    }

    [Theory]
    [InlineData("3.51.2", false)]
    [InlineData("3.51.3", true)]
    [InlineData("3.53.4", true)]
    [InlineData("3.50.4", false)]
    [InlineData("3.50.7", true)]
    [InlineData("3.49.9", false)]
    [InlineData("3.44.5", false)]
    [InlineData("3.44.6", true)]
    public void A_library_with_the_fault_is_refused_with_what_to_do(string version, bool taken)
    {
        if (taken)
            Should.NotThrow(() => SqliteLibrary.EnsureFixed(version));
        else
            Should.Throw<UnfitStoreException>(() => SqliteLibrary.EnsureFixed(version)).Message.ShouldContain($"{version}，该版本有一个会损坏数据库的错误");
    }
}

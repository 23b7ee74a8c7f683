using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Tests;

public sealed class EntityStoreTests
{
    [Fact]
    public void The_list_of_one_namespace_says_nothing_of_another()
    {
        var store = new EntityStore<Widget>();
        store.Replace([CreateWidget("a", "one"), CreateWidget("a", "two")], "a");
        store.Replace([CreateWidget("b", "three")], "b");

        store.Replace([CreateWidget("a", "two")], "a");

        Assert.Equal(["three", "two"], store.All.Select(widget => widget.Metadata.Name).Order());
    }

    private static Widget CreateWidget(string @namespace, string name) => new()
    {
        Metadata = new() { Name = name, NamespaceProperty = @namespace, Uid = name, ResourceVersion = "1" },
    };
}

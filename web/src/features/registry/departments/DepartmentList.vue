<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'

/** The outside departments that forms offer. A new bureau ticks the usual ones. */
const session = useSession()
const usualNames = ref<string[]>([])
const selection = ref({ names: [] as string[] })
const isDialogOpen = ref(false)

async function openUsualDialog() {
  const offers = await get('/api/departments/offers')
  usualNames.value = offers.usual.map(one => one.name)
  selection.value = { names: offers.usual.filter(one => one.division === offers.usual[0]?.division).map(one => one.name) }
  isDialogOpen.value = true
}
async function addSelected() {
  for (const name of selection.value.names) {
    await call('POST', '/api/departments', { name })
    selection.value = { names: selection.value.names.filter(one => one !== name) }
    usualNames.value = usualNames.value.filter(one => one !== name)
  }
}
</script>

<template>
  <ListPage name="departments" path="/api/departments" opens-at="all" search-for="全称、别名" :row-path="row => `/departments/${row.id}`"
    :lead="({ counts }) => `已登记 ${counts.inUse ?? 0} 个外部门。交办、移送和发函时从本名录选择单位；点击名称可补充地址和电话。`"
    :empty="{ title: '尚未登记外部门', detail: '交办、移送和发函时从本名录选择单位。点击“添加常见部门”，可一次添加公安、住建、城管、水利部门和各乡镇。' }">
    <template #actions="{ reload }">
      <template v-if="session.may('checkOrders')">
        <el-button @click="perform(openUsualDialog)">添加常见部门</el-button>
        <el-button @click="$router.push('/departments/import')">导入</el-button>
      </template>
      <RequestButton path="/api/departments" word="登记部门" permission="checkOrders" @done="reload" />
      <ActionDialog v-model="selection" v-model:open="isDialogOpen" title="添加常见部门" :verb="`添加 ${selection.names.length} 个`" wide :save="addSelected"
        next="如名称与当地不同，可在添加后修改。" @done="reload">
        <el-checkbox-group v-if="usualNames.length" v-model="selection.names" class="usual" aria-label="常见部门">
          <el-checkbox v-for="name in usualNames" :key="name" :value="name">{{ name }}</el-checkbox>
        </el-checkbox-group>
        <p v-else class="hint">常见部门均已在名录中。</p>
      </ActionDialog>
    </template>
  </ListPage>
</template>

<style scoped>
.usual { display: grid; grid-template-columns: repeat(auto-fill, minmax(220px, 1fr)); max-height: 56vh; overflow-y: auto; }
</style>

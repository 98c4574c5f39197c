<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useBusy } from '@/ui/feedback'

/** The team and the branches that a bureau usually has. Those that are ticked are registered below it, under the names that stand here. */
const props = defineProps<{ bureau: string, proposals: readonly Schemas['ProposeOrganisationsProposal'][] }>()
const emit = defineEmits<{ saved: [] }>()
const rowsOf = () => props.proposals.map(one => ({ ...one, wanted: true }))
const rows = ref(rowsOf())
watch(() => props.proposals.map(one => one.name).join(), () => { rows.value = rowsOf() })
const tickedRows = computed(() => rows.value.filter(one => one.wanted))

const { busy, run } = useBusy()
async function save() {
  await run(async () => {
    for (const { name, shortName, kind, division } of tickedRows.value) {
      await call('POST', '/api/organisations', {
        name, shortName, kind, division, parentId: props.bureau, documentPrefix: null, address: null, phone: null, creditCode: null, closed: false, version: 0,
      })
    }
  }, `已登记 ${tickedRows.value.length} 个机构`)
  emit('saved')
}
</script>

<template>
  <section class="card units">
    <h2>执法队伍和分局</h2>
    <p class="hint gap-below">按区划推测，尚未登记。名称有误可直接修改，未设立的机构请取消勾选；此后在<RouterLink to="/organisations">机构名录</RouterLink>中还可增改。</p>
    <div v-for="row in rows" :key="`${row.kind} ${row.division}`" class="row">
      <el-checkbox v-model="row.wanted" :aria-label="`登记${row.shortName}`" />
      <el-input v-model="row.name" maxlength="100" aria-label="机构名称" />
      <el-input v-model="row.shortName" maxlength="50" aria-label="简称" />
    </div>
    <el-button type="primary" :loading="busy" :disabled="!tickedRows.length" @click="save">登记以上 {{ tickedRows.length }} 个机构</el-button>
  </section>
</template>

<style scoped>
h2 { margin-bottom: var(--gap-1); }
.row { display: grid; grid-template-columns: auto minmax(0, 5fr) minmax(0, 2fr); gap: var(--gap-2); margin-bottom: var(--gap-2); }
</style>

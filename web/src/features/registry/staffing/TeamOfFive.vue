<script setup lang="ts">
import { ref } from 'vue'
import type { Sheet } from './sheet'
import { optionsOf } from '@/ui/tone'

/** Shows the smallest team with which a county can handle a case. */
const props = defineProps<{ view: Sheet }>()
const emit = defineEmits<{ add: [people: Record<string, string>[]] }>()
const open = defineModel<boolean>({ required: true })
const unit = ref(props.view.units.length === 1 ? props.view.units[0]! : '')
const FIVE = 5

function add() {
  emit('add', props.view.teamOfFive.slice(0, FIVE).map(share => ({ 单位: unit.value, 职务: share.jobTitle, 岗位: share.posts })))
  open.value = false
}
</script>

<template>
  <el-dialog v-model="open" title="五人分工示例" width="min(820px, 94vw)" append-to-body>
    <p>同一个案件中，两名承办人、审查人、法制审核人员和作决定的负责人必须由五人分别担任。其余职责可兼任；经局领导允许，管理员可由局领导以外的任何一人兼任。</p>
    <table class="ruled gap-around">
      <thead><tr><th scope="col">人员</th><th scope="col">岗位</th><th scope="col">协同事项</th></tr></thead>
      <tbody>
        <tr v-for="(share, index) in view.teamOfFive" :key="index" :class="{ hint: index >= FIVE }">
          <td>{{ index < FIVE ? `${index + 1}　${share.jobTitle}` : '另外' }}</td><td><b>{{ share.posts }}</b></td><td>{{ share.does }}</td>
        </tr>
      </tbody>
    </table>
    <p class="hint">市局的人员可办理各区县的案件，分局缺人的环节可由市局人员担任。</p>
    <template #footer>
      <div class="acts">
        <el-select v-model="unit" filterable placeholder="所属单位" aria-label="所属单位" class="unit" :options="optionsOf(view.units)" />
        <el-button type="primary" :disabled="!unit" @click="add">在线填写以上五人</el-button>
      </div>
    </template>
  </el-dialog>
</template>

<style scoped>
th { background: #f0f4f2; } td:not(:last-child) { white-space: nowrap; }
.acts { display: flex; flex-wrap: wrap; justify-content: flex-end; gap: var(--gap-2); }
.unit { width: 180px; }
</style>

<script setup lang="ts">
import NamePicker from '@/ui/NamePicker.vue'
import { optionsOf } from '@/ui/tone'

/** The other departments of a joint draw, chosen from the register. Each department's inspectors in earlier draws are suggested. */
const props = defineProps<{ id: string, earlier: readonly { department: string, inspectors: readonly string[] }[] }>()
interface Partner { department: string, inspectors: string[] }
const partners = defineModel<Partner[]>({ required: true })

const knownInspectors = (department: string) => props.earlier.find(one => one.department === department)?.inspectors ?? []
function updatePartner(at: number, part: Partial<Partner>) { partners.value = partners.value.map((one, place) => (place === at ? { ...one, ...part } : one)) }

/** A pasted list contains several names, some padded with a space (王 伟). */
function setInspectors(at: number, names: string[]) {
  const splitNames = names.flatMap(name => name.replace(/(^|\P{Lo})(\p{Lo})\s+(\p{Lo})(?!\p{Lo})/gu, '$1$2$3').split(/[、，,；;\s]+/))
  updatePartner(at, { inspectors: [...new Set(splitNames.filter(Boolean))] })
}
</script>

<template>
  <div v-for="(one, at) in partners" :key="at" class="partner">
    <NamePicker :id="at ? `${id}-${at}` : id" :model-value="one.department" picks="unit" :aria-label="`第 ${at + 1} 个部门`"
      @update:model-value="name => updatePartner(at, { department: name ?? '' })" />
    <el-select :model-value="one.inspectors" multiple filterable allow-create default-first-option :reserve-keyword="false"
      :aria-label="`第 ${at + 1} 个部门的检查人员`" placeholder="选择检查人员" no-data-text="首次参加的人员请输入姓名后点选"
      @update:model-value="(names: string[]) => setInspectors(at, names)" :options="optionsOf(knownInspectors(one.department))" />
    <el-button text @click="partners = partners.filter((_, place) => place !== at)">移除</el-button>
  </div>
  <p><button type="button" class="as-link" @click="partners = [...partners, { department: '', inspectors: [] }]">＋ 添加部门</button></p>
</template>

<style scoped>
.partner { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) auto; gap: var(--gap-2); }
@media (max-width: 700px) { .partner { grid-template-columns: minmax(0, 1fr); } }
</style>

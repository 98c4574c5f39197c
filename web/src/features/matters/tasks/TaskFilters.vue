<script setup lang="ts">
import { computed } from 'vue'
import { getAll } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'

type Key = 'source' | 'drawId' | 'campaignId' | 'personId'

/** Filters tasks by origin, down to a single draw or campaign, and by officer. */
const props = defineProps<{ filter: Partial<Record<Key, string>> }>()
const emit = defineEmits<{ set: [conditions: Partial<Record<Key, string>>] }>()

const session = useSession()
const draws = useLoad(() => getAll('/api/draws'), session.may('readClues'))
const campaigns = useLoad(() => getAll('/api/campaigns'), session.may('readCases'))
const people = useLoad(() => getAll('/api/people'), session.may('readPeople'))

const source = computed({
  get: () => (['drawId', 'campaignId', 'source'] as const).filter(key => props.filter[key]).map(key => `${key} ${props.filter[key]}`)[0],
  set(chosen?: string) {
    const [key = 'source', value = ''] = chosen ? chosen.split(' ') : []
    emit('set', { source: '', drawId: '', campaignId: '', [key]: value })
  },
})
</script>

<template>
  <el-select v-model="source" clearable placeholder="全部来源" aria-label="来源" class="short">
    <el-option v-for="({ word }, key) in words.TaskSource" :key="key" :value="`source ${key}`" :label="word" />
    <el-option v-for="one in draws.data.value" :key="one.id" :value="`drawId ${one.id}`" :label="`${one.year}年第${one.quarter}季度双随机 ${one.number}`" />
    <el-option v-for="one in campaigns.data.value" :key="one.id" :value="`campaignId ${one.id}`" :label="one.title" />
  </el-select>
  <el-select v-if="people.data.value" :model-value="filter.personId || undefined" clearable filterable placeholder="全部人员" aria-label="执法人员"
    class="short" @update:model-value="(id?: string) => emit('set', { personId: id ?? '' })"
    :options="people.data.value" :props="{ value: 'id', label: 'name' }" />
</template>

<style scoped>
.short.short.short { width: 112px; }
</style>

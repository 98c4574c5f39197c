<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'
import type { VoteTyped } from './fits'

/** Which heads took part in a discussion, and how each voted. Only those who may vote are offered. */
const props = defineProps<{ heads: readonly Schemas['CaseDesksHead'][] }>()
const votes = defineModel<VoteTyped[]>({ required: true })
const absent = computed(() => props.heads.filter(head => !votes.value.some(vote => vote.personId === head.personId)))
const nameOf = (id: string) => plainText(props.heads.filter(head => head.personId === id).map(head => `${head.name} ${head.title}`).join())
</script>

<template>
  <div class="votes">
    <div v-for="(vote, at) in votes" :key="vote.personId" class="row">
      <span>{{ nameOf(vote.personId) }}</span>
      <el-radio-group :model-value="vote.agrees ?? undefined" :aria-label="`${nameOf(vote.personId)}的表决`"
        @update:model-value="agrees => { vote.agrees = agrees === true }">
        <el-radio :value="true">同意</el-radio>
        <el-radio :value="false">不同意</el-radio>
      </el-radio-group>
      <el-input v-model="vote.opinion" placeholder="意见（选填）" :aria-label="`${nameOf(vote.personId)}的意见`" />
      <button type="button" class="as-link" :aria-label="`移除${nameOf(vote.personId)}`" @click="votes = votes.filter((_, place) => place !== at)">移除</button>
    </div>
    <el-button v-for="head in absent" :key="head.personId" size="small" @click="votes = [...votes, { personId: head.personId, agrees: null, opinion: '' }]">
      ＋ {{ nameOf(head.personId) }}
    </el-button>
    <p v-if="heads.length < 2" class="hint">名单上的负责人不足两名。请管理员在人员名单中补登副局长等其他负责人，无需开通账号。</p>
  </div>
</template>

<style scoped>
.votes { width: 100%; }
.row { display: grid; grid-template-columns: minmax(90px, 1fr) auto minmax(0, 2fr) auto; gap: var(--gap-2); align-items: center; margin-bottom: var(--gap-2); }
.el-radio { margin-right: var(--gap-2); }
</style>

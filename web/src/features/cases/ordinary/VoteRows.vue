<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { usePeople } from '@/ui/usePeople'

/** Who took part in a discussion, and how each voted. */
const votes = defineModel<Schemas['DiscussCaseVoteGiven'][]>({ required: true })
const people = usePeople()
</script>

<template>
  <div>
    <div v-for="(vote, at) in votes" :key="at" class="row">
      <el-select v-model="vote.personId" filterable placeholder="参加人" :aria-label="`第${at + 1}名参加人`">
        <el-option v-for="one in people" :key="one.id" :value="one.id" :label="`${one.name}（${one.jobTitle || one.organisation}）`" />
      </el-select>
      <el-checkbox v-model="vote.agrees">同意</el-checkbox>
      <el-input v-model="vote.opinion" placeholder="意见" :aria-label="`第${at + 1}名参加人的意见`" />
    </div>
    <el-button size="small" @click="votes = [...votes, { personId: '', agrees: true, opinion: '同意' }]">增加参加人</el-button>
  </div>
</template>

<style scoped>
.row { display: grid; grid-template-columns: 1fr auto 1fr; gap: var(--gap-2); align-items: center; margin-bottom: var(--gap-2); }
</style>

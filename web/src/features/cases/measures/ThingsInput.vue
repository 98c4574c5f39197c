<script setup lang="ts">
import { blankThing, type Thing } from './things'
import { optionsOf } from '@/ui/tone'

/** The list of what is registered or seized, line by line. */
defineProps<{ id: string, /** What the law lets be seized; without it no sort is asked. */ sorts?: readonly string[] }>()
const things = defineModel<Thing[]>({ required: true })
const addThing = () => { things.value = [...things.value, { ...blankThing(), place: things.value[things.value.length - 1]?.place ?? '' }] }
const removeThing = (at: number) => { things.value = things.value.filter((_, each) => each !== at) }
</script>

<template>
  <div v-for="(thing, at) in things" :key="at" class="thing">
    <el-input :id="at ? undefined : id" v-model="thing.name" maxlength="200" placeholder="名称" :aria-label="`第${at + 1}项名称`" />
    <el-input v-model="thing.quantity" maxlength="200" placeholder="数量，如 2台" :aria-label="`第${at + 1}项数量`" />
    <el-input v-model="thing.model" maxlength="200" placeholder="型号、特征" :aria-label="`第${at + 1}项型号、特征`" />
    <el-input v-model="thing.place" maxlength="200" placeholder="存放地点" :aria-label="`第${at + 1}项存放地点`" />
    <el-select v-if="sorts" :model-value="thing.sort ?? undefined" placeholder="类别" :aria-label="`第${at + 1}项类别`"
      @update:model-value="(sort: string) => { thing.sort = sort }" :options="optionsOf(sorts)" />
    <el-button v-if="things.length > 1" text @click="removeThing(at)">删除该项</el-button>
  </div>
  <el-button class="add" size="small" @click="addThing">添加一项</el-button>
</template>

<style scoped>
.thing { display: grid; grid-template-columns: repeat(3, 1fr); gap: var(--gap-2); padding-bottom: var(--gap-2); border-bottom: 1px solid var(--line); }
.add { align-self: flex-start; }
</style>
